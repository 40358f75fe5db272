import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { checkedPlan } from '../../change/checked-plan.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { withoutFaults } from '../../design/model/provenance/faults.ts';
import { topologySchema } from '../../design/model/topology.ts';
import { designAsRunning } from '../../import/open/design-as-running.ts';
import { haproxyFile, keepalivedFile } from '../../testing/imports/imported.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { errorsAmong, judgeProblems } from '../../verdict/judge/problems.ts';

workInEmptyFolder();

type Files = Readonly<Record<string, string>>;

const fileOnEachMaster = (path: string, text: (n: number) => string): Files =>
  Object.fromEntries([1, 2, 3].map((n) => [`m${n}${path}`, text(n)]));
const hostRecordFile = (host: string, ...lines: string[]): Files => ({
  [`${host}/etc/quorate/collected.txt`]: [
    '# Collected by Quorate.',
    `host ${host}`,
    ...lines,
    '',
  ].join('\n'),
});
const nodeListFile = (states: string, version = 'v1.36.2'): Files => ({
  'nodes.txt': `NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP\n${states
    .split(' ')
    .map((state, at) => `m${at + 1}  ${state}  control-plane  4d  ${version}  10.0.0.1${at + 1}\n`)
    .join('')}`,
});
const balancerFiles = (haproxy = haproxyFile()): Files => ({
  'lb1/etc/haproxy/haproxy.cfg': haproxy,
  'lb2/etc/haproxy/haproxy.cfg': haproxy,
  'lb1/etc/keepalived/keepalived.conf': keepalivedFile({ priority: '101' }),
  'lb2/etc/keepalived/keepalived.conf': keepalivedFile(),
});
const podManifest = (rest: string): string =>
  `apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - ${rest}\n`;
const masters = fileOnEachMaster('/etc/kubernetes/manifests/kube-apiserver.yaml', (n) =>
  podManifest(
    `command: [kube-apiserver, --advertise-address=10.0.0.1${n}, "--etcd-servers=https://127.0.0.1:2379"]\n    image: kube-apiserver:v1.36.2`,
  ),
);
const kubeVip = podManifest(
  'image: kube-vip:v1.0.1\n    env: [{ name: cp_enable, value: "true" }, { name: vip_arp, value: "true" }, { name: address, value: 10.0.0.100 }]\n    args: [manager]\n    securityContext: {capabilities: {add: [NET_ADMIN]}}\n  hostNetwork: true',
);
const rke2 = fileOnEachMaster(
  '/etc/rancher/rke2/config.yaml',
  (n) =>
    `node-ip: 10.0.0.1${n}\ntls-san: [10.0.0.100]\n${n > 1 ? 'server: https://10.0.0.100:9345\n' : ''}`,
);
const sound = { ...balancerFiles(), ...masters };
const notReady = { ...sound, ...nodeListFile('Ready Ready NotReady') };
const members = [1, 2, 3].map((n) => ({
  ID: n,
  name: n < 3 ? `m${n}` : '',
  peerURLs: [`https://10.0.0.1${n}:2380`],
}));

async function runImport(files: Files, flags = '') {
  rmSync('in', { recursive: true, force: true });
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(`in/${file}`), { recursive: true });
    writeFileSync(`in/${file}`, text);
  }
  const { out, err } = await runCli(`import in -o d.json --force${flags}`);
  return {
    said: err + out,
    design: topologySchema.parse(JSON.parse(readFileSync('d.json', 'utf8'))),
  };
}

it.each<[string, Files, string]>([
  [
    'keepalived was not running on “lb2”',
    { ...sound, ...hostRecordFile('lb2', 'runs haproxy', 'stopped keepalived') },
    'lb1',
  ],
  ['“m3” was not ready', notReady, 'm1'],
  [
    '“m3” was added',
    {
      ...sound,
      'members.txt': members
        .map(
          ({ ID, name, peerURLs }) =>
            `${ID}, ${name ? '' : 'un'}started, ${name}, ${peerURLs[0]}, , false\n`,
        )
        .join(''),
    },
    'm1',
  ],
  ['never started', { ...sound, 'members.json': JSON.stringify({ members }) }, 'm1'],
  [
    'kube-vip on other hosts, but not on “m2”',
    { ...masters, 'm1/etc/kubernetes/manifests/kube-vip.yaml': kubeVip },
    'm1',
  ],
  [
    'kube-vip on other hosts, but not on “m2”. The verdict treats this as a failure. The same applies to m3.',
    { ...rke2, 'm1/var/lib/rancher/rke2/agent/pod-manifests/kube-vip.yaml': kubeVip },
    'm1',
  ],
])('counts what the files show: %s', async (problem, files, fatal) => {
  const { said } = await runImport(files);
  expect(said).toContain(problem);
  expect(said).toContain(`): Fails if ${fatal} `);
  expect((await runCli('check d.json')).status).toBe(1);
  expect((await runCli(`simulate d.json --fail host:${fatal}`)).status).toBe(1);
});

it.each<[string, Files]>([
  [
    'a program that the cluster does not use',
    {
      ...sound,
      ...hostRecordFile('m1', 'runs kube-apiserver', 'stopped haproxy', 'stopped keepalived'),
    },
  ],
  [
    'a manifest for all servers',
    { ...rke2, 'm1/var/lib/rancher/rke2/server/manifests/kube-vip.yaml': kubeVip },
  ],
  [
    'load balancers that are only assumed',
    {
      ...rke2,
      ...fileOnEachMaster('/etc/keepalived/keepalived.conf', (n) =>
        keepalivedFile({ priority: `10${n}`, script: '"curl -sk https://127.0.0.1:6443/"' }),
      ),
    },
  ],
])('finds no fault in %s', async (_, files) => {
  const { diagnostics } = judgeProblems(indexTopology((await runImport(files)).design));
  expect(errorsAmong(diagnostics).filter(({ isRisk }) => !isRisk)).toEqual([]);
});

it('lets the user say whether a master that is not ready runs', async () => {
  const { design, said } = await runImport(notReady);
  expect(said).toContain('Fails if m1 or m2 is lost, unless “m3” is still running');
  const index = indexTopology(design);
  const states = questionOf(index, judge(index).facts[0]!)!.answers.map(({ label, commands }) => {
    const result = applyCommand(design, { type: 'batch', label, commands });
    return result.ok && judge(indexTopology(result.topology)).state;
  });
  expect(states).toEqual(['survives', 'fails']);
  expect(
    (await runImport({ ...sound, ...nodeListFile('NotReady NotReady NotReady') })).said,
  ).toMatch(/: Survives the loss of any one host, if “m1” is still/);
});

it('plans with the failed master, and removes it only if it is lost', async () => {
  const found = (await runImport(notReady)).design;
  const design = { ...found, cluster: { ...found.cluster, installer: 'manual' as const } };
  const { steps, start } = checkedPlan(design, withoutFaults(design));
  expect({ steps, up: start.etcd?.up }).toEqual({ steps: [], up: 2 });
  const dead = design.hosts.flatMap(({ id, faults }) => (faults ? [id] : []));
  const replaced = checkedPlan(design, design, { dead });
  expect(replaced.problems).toEqual([]);
  expect(replaced.steps.at(-1)?.after.etcd).toMatchObject({ up: 3, voters: 3 });
  const files = Object.entries(notReady).map(([file, text]) => ({ file, text }));
  const running = await designAsRunning(withoutFaults(found), files);
  expect(running?.topology.hosts.filter(({ faults }) => faults)).toMatchObject([{ name: 'm3' }]);
});

it.each([
  ['/etc/rancher/k3s/config.yaml', 'datastore-endpoint: postgres://k3s@db/k3s\n'],
  [
    '/etc/systemd/system/k3s.service',
    "[Service]\nExecStart=/usr/local/bin/k3s \\\n    server \\\n\t'--datastore-endpoint=postgres://k3s@db/k3s' \\\n\n",
  ],
])('does not judge the SQL datastore in %s', async (path, text) => {
  const { said, design } = await runImport({
    ...fileOnEachMaster(path, () => text),
    'm1/var/lib/rancher/k3s/server/manifests/vip.yaml': kubeVip,
  });
  expect(design).toMatchObject({ etcdClusters: [], endpoints: [{ address: '10.0.0.100' }] });
  expect(said).toMatch(/3 masters\.\n[^]*\nNo verdict: the cluster stores its data in postgres/);
  expect(JSON.parse((await runCli('analyze d.json --format json')).out)).toMatchObject({
    available: null,
    tolerates: { host: null },
    downtimeMinutesPerYear: null,
    cutSets: { smallest: [] },
  });
  expect((await runCli('simulate d.json --fail host:m1')).err).toContain('models only etcd');
  expect((await runCli('plan d.json d.json --dead m1')).out).toContain(
    'does not keep its data in etcd',
  );
});

it('assumes no etcd on servers of k3s that lack this role', async () => {
  const config = { 'm1/etc/rancher/k3s/config.yaml': 'node-ip: 10.0.0.11\n' };
  const { design } = await runImport({
    ...config,
    ...nodeListFile('Ready Ready Ready', 'v1.36.2+k3s1'),
  });
  expect(design.etcdClusters).toEqual([]);
});

it('keeps two collected hosts with one address apart, and names one that was not reached', async () => {
  const lines = ['address 10.0.0.5', 'runs haproxy', 'runs keepalived'];
  const { said } = await runImport({
    ...sound,
    ...hostRecordFile('lb1', ...lines),
    ...hostRecordFile('lb2', ...lines),
    ...hostRecordFile('m3', 'unreached'),
  });
  expect(said).toMatch(
    /2 load balancers[^]*Not confirmed.*\n.*not get any files from m3[^]*\nErrors:\n.*10\.0\.0\.5/,
  );
});

it('says each cause once, and the rest with --verbose', async () => {
  const files = { ...sound, ...balancerFiles(haproxyFile().trimEnd()), 'todo.txt': 'Buy disks' };
  const lines = (await runImport(files)).said.split('\n').filter(Boolean);
  expect(lines.slice(0, 8)).toEqual(
    [
      /^Skipped/,
      /^Imported .* into d.json: 2 load balancers, 3 masters/,
      /Use --verbose/,
      /^Not confirmed: 1 item from/,
      /lb1.*lb2.*does not end with a newline, so/,
      /confirm it/,
      /quorate edit d.json --apply confirm/,
      /^Verdict \(amber\): Survives/,
    ].map((line) => expect.stringMatching(line)),
  );
  expect(lines.filter((line) => line.includes('newline'))).toHaveLength(1);
  const { said } = await runImport(files, ' --verbose');
  expect(said).toMatch(/m1: control-plane[^]*Note: Quorate did not find/);
  expect(said.match(/Skipped/g)).toHaveLength(1);
});

it('says in one line that two hosts lack a program', async () => {
  const { said } = await runImport({ ...masters, 'm1/etc/kubernetes/manifests/vip.yaml': kubeVip });
  expect(said.match(/found kube-vip.*/g)).toEqual([expect.stringMatching(/“m2”.*applies to m3/)]);
});

it.each(['v1.30.2', 'v1.36.2'])('plans nothing from an assumed version to %s', async (version) => {
  const { design } = await runImport({
    ...balancerFiles(),
    ...nodeListFile('Ready Ready Ready', version),
  });
  writeFileSync('target.json', JSON.stringify(design));
  await runImport(balancerFiles());
  const { out } = await runCli('plan d.json target.json');
  expect(out).toContain(`values from the target design: Kubernetes version ${version.slice(1)}`);
  expect(out).not.toMatch(/will run Kubernetes|\d\. Upgrade/);
});
