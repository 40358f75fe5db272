import { describe, expect, it } from 'vitest';
import { buildBundle } from '../../bundle/bundle.ts';
import { completeDesign } from '../../bundle/draft/complete-design.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';
import { judge } from '../../verdict/judge/judge.ts';

type Line = (n: number) => string;

const all = [1, 2, 3];
const linePerServer = (line: Line, some = all): string => some.map((n) => `${line(n)}\n`).join('');
const memberUrl = (n: number, port = 2379): string => `https://10.0.0.1${n}:${port}`;
const nodeRow: Line = (n) => `s${n}  Ready  control-plane,etcd  4d  v1.36.2+k3s1  10.0.0.1${n}`;
const nodes = {
  'nodes.txt': `NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP\n${linePerServer(nodeRow)}`,
};
const memberRow: Line = (n) =>
  `a${n}, started, s${n}, ${memberUrl(n, 2380)}, ${memberUrl(n)}, false`;
const v2MemberRow: Line = (n) =>
  `a${n}: name=s${n} peerURLs=${memberUrl(n, 2380)} clientURLs=${memberUrl(n)}`;
const statusRow = (n: number, leads = n === 1): string =>
  `${memberUrl(n)}, a${n}, 3.6.5, 2 MB, ${leads}, false, 6, 9, 9, `;
const healthyRow: Line = (n) =>
  `${memberUrl(n)} is healthy: successfully committed proposal: took = 9ms`;
const unhealthyRow: Line = (n) =>
  `${memberUrl(n)} is unhealthy: failed to commit proposal: timeout`;
const importWithEtcdctlOutput = (text: string) => importFiles({ ...nodes, 'output.txt': text });
const verdictOf = (design: Topology): string =>
  renderMessage(fullVerdictText(judge(indexTopology(design))), 'en');
const serverConfigFiles = (more: Line, installer = 'k3s', port = 6443) =>
  Object.fromEntries(
    all.map((n) => [
      `s${n}/etc/rancher/${installer}/config.yaml`,
      `tls-san: [10.0.0.100]\n${n === 1 ? 'cluster-init: true' : `server: https://10.0.0.100:${port}`}\n${more(n)}\n`,
    ]),
  );

const doubt = 'if the servers already form one cluster';

describe('what etcd prints', () => {
  it.each<[string, Line, Line]>([
    ['endpoint health', healthyRow, unhealthyRow],
    [
      'its table',
      (n) => `| ${memberUrl(n)} | true | 9ms | |`,
      (n) => `| ${memberUrl(n)} | false | 5s | x |`,
    ],
    [
      'endpoint status',
      statusRow,
      (n) => `Failed to get the status of endpoint ${memberUrl(n)} (timeout)`,
    ],
    ['cluster-health', v2MemberRow, (n) => `${v2MemberRow(n)}\nmember a${n} is unhealthy`],
  ])('fails exactly the members that %s calls failed', async (_name, good, bad) => {
    for (let set = 0; set < 8; set += 1) {
      const failed = all.filter((n) => set & (1 << (n - 1)));
      const read = await importWithEtcdctlOutput(
        linePerServer((n) => (failed.includes(n) ? bad(n) : good(n))),
      );
      expect(read.topology.hosts.flatMap(({ name, faults }) => (faults ? name : []))).toEqual(
        failed.map((n) => `s${n}`),
      );
      expect(verdictOf(read.topology).startsWith('Survives')).toBe(set === 0);
    }
  });

  it('believes the later of two answers', async () => {
    const text =
      linePerServer(unhealthyRow) +
      linePerServer(statusRow) +
      linePerServer((n) => statusRow(n, n === 2));
    expect(await importWithEtcdctlOutput(text)).toMatchObject({ alarms: [], leftOut: [] });
  });

  it('adds no member that the list lacks', async () => {
    expect(
      (await importWithEtcdctlOutput(linePerServer(memberRow) + unhealthyRow(4))).members,
    ).toHaveLength(3);
    const read = await importWithEtcdctlOutput(linePerServer(memberRow, [1, 2]));
    expect(verdictOf(read.topology)).toContain('Fails if s1 or s2');
    expect((await importWithEtcdctlOutput(linePerServer(statusRow, [1, 2]))).members).toHaveLength(
      3,
    );
  });

  it.each([
    ['NOSPACE', 'etcd is out of space (NOSPACE alarm)'],
    ['CORRUPT', 'etcd on s1, s2, s3 does not work'],
  ])('counts the alarm %s, unless it may be cleared', async (alarm, why) => {
    const text = linePerServer((n) => `${statusRow(n)}memberID:1 alarm:${alarm}`);
    const read = await importWithEtcdctlOutput(text);
    expect(verdictOf(read.topology)).toBe(`The API is unavailable: ${why}.`);
    expect([...new Set(read.alarms)]).toEqual(['etcd-alarm']);
    for (const later of [
      linePerServer(statusRow),
      `$ etcdctl alarm disarm\nmemberID:1 alarm:${alarm}\n`,
    ])
      expect(await importWithEtcdctlOutput(text + later)).toMatchObject({
        alarms: [],
        leftOut: [`alarm ${alarm}`],
      });
  });

  it('doubts that several leaders are in one cluster', async () => {
    const read = await importWithEtcdctlOutput(linePerServer((n) => statusRow(n, true)));
    expect(read).toMatchObject({ alarms: [], leftOut: ['leaders output.txt:1'] });
    expect(verdictOf(read.topology)).toContain(doubt);
  });

  it('has the learners of Talos', async () => {
    const row: Line = (n) =>
      `10.0.0.11  a${n}  s${n}  ${memberUrl(n, 2380)}  ${memberUrl(n)}  ${n === 3}`;
    expect(verdictOf((await importWithEtcdctlOutput(linePerServer(row))).topology)).toContain(
      'Fails if s1 or s2',
    );
  });
});

it('reads nodes without the first line of their table', async () => {
  const { masters } = await importFiles({
    'nodes.txt': linePerServer(nodeRow).replace(/ {2}10\..*/g, ''),
  });
  expect(masters).toEqual(['s1', 's2', 's3']);
});

it('gives no server the address that several advertise', async () => {
  const { masters } = await importFiles(serverConfigFiles(() => 'advertise-address: 10.0.0.100'));
  expect(masters).toEqual(['s1', 's2', 's3']);
});

it('gives no host the address of a forwarded ssh port', async () => {
  const host: Line = (n) =>
    `  - { role: controller, hostname: s${n}, ssh: { address: 127.0.0.1, port: 220${n} } }`;
  const text = `apiVersion: k0sctl.k0sproject.io/v1beta1\nspec:\n  hosts:\n${linePerServer(host)}`;
  expect((await importFiles({ 'k0sctl.yaml': text })).masters).toEqual(['s1', 's2', 's3']);
});

it.each([
  ['cluster-cidr: 10.50.0.0/16', ['unequal cluster-cidr']],
  ['secrets-encryption: true', ['unequal secrets-encryption']],
  ['cluster-cidr: 10.42.0.0/16', []],
])('compares servers of k3s if only one has %s', async (line, entries) => {
  expect((await importFiles(serverConfigFiles((n) => (n === 3 ? line : '')))).leftOut).toEqual(
    entries,
  );
});

it.each<[string[], Record<string, string>]>([
  [['unequal token'], serverConfigFiles((n) => `token: hunter${n}`)],
  [[], serverConfigFiles((n) => `token: ${n === 1 ? '' : 'K10ab::server:'}hunter`)],
  [[], serverConfigFiles((n) => `token: ${['hunter', 'removed', '<token>'][n - 1]}`)],
  [
    ['unequal cluster-cidr'],
    serverConfigFiles((n) => (n === 3 ? 'cluster-cidr: 10.50.0.0/16' : ''), 'rke2', 9345),
  ],
  [[], serverConfigFiles((n) => (n === 3 ? 'secrets-encryption: true' : ''), 'rke2', 9345)],
  [['join-port 6443'], serverConfigFiles(() => '', 'rke2')],
  [['reset cluster-reset'], serverConfigFiles((n) => `cluster-reset: ${n === 1}`)],
])('doubts that servers have joined only for a reason: %j', async (entries, files) => {
  const read = await importFiles(files);
  expect([...new Set(read.leftOut)]).toEqual(entries);
  expect(verdictOf(read.topology).includes(doubt)).toBe(entries.length > 0);
  expect(JSON.stringify(read)).not.toContain('hunter');
  expect((await importFiles({ ...files, ...nodes })).unknown).not.toContain('joined');
});

it.each([[[2]], [[3]], [[2, 3]]])(
  'gives the servers %j with disable-etcd no member',
  async (off) => {
    const read = await importFiles(serverConfigFiles((n) => `disable-etcd: ${off.includes(n)}`));
    expect(read.members).toEqual(all.filter((n) => !off.includes(n)).map((n) => `s${n}`));
    expect(verdictOf(read.topology)).toMatch(/^Fails if s1/);
  },
);

it('stops a member with its k3s, also if another server has none', async () => {
  const read = await importFiles({
    ...serverConfigFiles((n) => `disable-etcd: ${n === 3}`),
    's2/etc/quorate/collected.txt': '# Collected by Quorate.\nhost s2\nstopped k3s\n',
  });
  expect(verdictOf(read.topology)).toContain('The API is unavailable');
});

it('names a host once if several of its parts have stopped', async () => {
  const read = await importFiles({
    ...nodes,
    's2/etc/quorate/collected.txt': '# Collected by Quorate.\nhost s2\nstopped k3s\n',
  });
  expect(verdictOf(read.topology)).toContain(': s2 does not work');
});

it('keeps the name of a VIP without holders, and asks what answers there', async () => {
  const text = `10.0.0.10 k8s-api-vip\n${linePerServer((n) => `10.0.0.1${n} mgmt-cp-0${n}`)}`;
  const pasted = designFromPastedHosts(text);
  const again = designFromPastedHosts(text, pasted);
  for (const design of [pasted, again, (await importFiles({ hosts: text })).topology]) {
    expect(design.endpoints).toMatchObject([{ name: 'k8s-api-vip', address: '10.0.0.10' }]);
    expect(verdictOf(design)).toContain('10.0.0.10 is served by a redundant load balancer');
  }
});

it('takes the second addresses in its own firewall rules for no further hosts', async () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .cluster({
      podSubnets: ['10.244.0.0/16', 'fd01::/56'],
      serviceSubnets: ['10.96.0.0/16', 'fd02::/112'],
    })
    .with(({ hosts }) => {
      for (const [at, host] of hosts.entries())
        Object.assign(host, { addresses: [...(host.addresses ?? []), `fd00::1${at}`] });
    })
    .build();
  const { files } = buildBundle(design, { language: 'en', complete: completeDesign(design) });
  const leftOutWith = async (table: string) => {
    const texts = files
      .filter(({ path }) => /^hosts\/[^/]+\/etc\//.test(path))
      .map(({ path, content }) => [path, content.replaceAll('inet k8s_ha_', table)] as const);
    return (await importFiles(Object.fromEntries(texts))).leftOut;
  };
  expect(await leftOutWith('inet k8s_ha_')).toEqual([]);
  expect((await leftOutWith('inet other_')).join()).toContain('address fd00::');
});
