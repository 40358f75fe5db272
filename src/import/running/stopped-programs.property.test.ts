import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { FolderHosts } from '../../testing/hosts/folder-hosts.ts';
import { summarizeImport } from '../../testing/imports/imported.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import { importConfigs } from '../configs/read-configs.ts';
import { withLikelyAnswers } from '../../verdict/statement/likely-answers.ts';
import { judge } from '../../verdict/judge/judge.ts';

const vip = '10.0.0.100';
const staticPodCase = (name: string) => [
  name,
  `/etc/kubernetes/manifests/${name}.yaml`,
  'control-plane',
  `:${name}`,
];
/** The process, its file, and the component and part that fail with it. */
const programs = [
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-vip'].map(staticPodCase),
  ['etcd', '/etc/kubernetes/manifests/etcd.yaml', 'etcd', ''],
  ['etcd', '/etc/systemd/system/etcd.service', 'etcd', ''],
  ['haproxy', '/etc/haproxy/haproxy.cfg', 'load-balancer', ':proxy'],
  ['nginx', '/etc/nginx/nginx.conf', 'load-balancer', ':proxy'],
  ['keepalived', '/etc/keepalived/keepalived.conf', 'load-balancer', ':keepalived'],
];

/** The state of the API after the loss of any one or two hosts. */
function apiStatesAfterLoss(index: TopologyIndex, ...parts: string[]) {
  const { hosts } = index.topology;
  const pairs = hosts.flatMap((a) =>
    hosts.flatMap((b) => (a.name <= b.name ? [[a, b] as const] : [])),
  );
  return Object.fromEntries(
    pairs.map(([a, b]) => [
      `${a.name} ${b.name}`,
      // Treats `degraded` as `available`. It is relative to the intact design, and only the
      // imported one already includes the failure.
      explainScenario(index, { failed: [...parts, a.id, b.id] }).api.replace(
        'degraded',
        'available',
      ),
    ]),
  );
}

it.each([
  ['a pair', topology().stacked(3).loadBalancers(2).vip(vip)],
  [
    'NGINX, multicast and external etcd',
    topology()
      .controlPlanes(2)
      .externalEtcd(3)
      .loadBalancers(2, { software: 'nginx' })
      .vip(vip, { unicast: false }),
  ],
  [
    'load balancers on the masters',
    topology().stacked(3).loadBalancersOnMasters().vip(vip, { unicast: false }),
  ],
  ['kube-vip', topology().stacked(3).kubeVip(vip)],
])('a stopped or removed program counts as failed: %s', async (_, builder) => {
  const index = indexTopology(withAddressesByName(builder.build()));
  const hosts = new FolderHosts();
  onTestFinished(() => hosts.cleanUp());
  hosts.install(index.topology);
  const sound = hosts.collect().files;
  const imported = async (files: typeof sound) => summarizeImport(await importConfigs(files));
  const before = await imported(sound);
  expect(judge(indexTopology(before.topology))).toMatchObject({
    state: 'survives',
    incomplete: undefined,
  });
  const cases = index.topology.components.flatMap(({ id, kind, host }) => {
    const { name } = index.hosts.get(host)!;
    return programs
      .filter(
        ([, path, own]) =>
          own === kind && sound.some(({ file }) => file === `running/${name}${path}`),
      )
      .map(([process, path, , part]) => ({
        name,

        process,
        path,
        id: id + part,
      }));
  });
  async function expectToCountAsFailed(each: (typeof cases)[number], isRemoved: boolean) {
    const folder = `running/${each.name}`;
    const line = isRemoved ? '' : `stopped ${each.process}\n`;
    // Edits the record in collect.sh's format, because running the script for each case would
    // take minutes.
    const after = await imported(
      sound.flatMap(({ file, text }) => {
        if (!file.startsWith(`${folder}/`)) return { file, text };
        const isGone =
          isRemoved && (file === folder + each.path || file.includes(`/etc/${each.process}/`));
        return isGone ? [] : { file, text: text.replace(`runs ${each.process}\n`, line) };
      }),
    );
    const [found, wanted] = [indexTopology(after.topology), apiStatesAfterLoss(index, each.id)];
    expect(apiStatesAfterLoss(withLikelyAnswers(found))).toEqual(wanted);
    const isFatal = index.topology.hosts.some(
      ({ name }) => wanted[`${name} ${name}`] === 'unavailable',
    );
    expect(judge(found).state).toBe(isFatal ? 'fails' : 'survives');
    expect(after.alarms.filter((alarm) => !before.alarms.includes(alarm))).toEqual([
      isRemoved ? 'program-missing' : 'program-stopped',
    ]);
  }
  const reached = countCases(5);
  await fc.assert(
    fc.property(fc.shuffledSubarray(cases, { minLength: cases.length }), async (shuffled) => {
      // Each program is stopped and removed on one of its hosts.
      for (const each of new Map(shuffled.map((one) => [one.path, one])).values()) {
        for (const isRemoved of [false, true]) await expectToCountAsFailed(each, isRemoved);
        reached(each.path);
      }
    }),
    { numRuns: 1, endOnFailure: true },
  );
});
