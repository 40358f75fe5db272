import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { designFromRoles } from '../../testing/generators/cast-design.ts';
import { planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { remoteCommands } from '../../testing/plans/replay-checks.ts';
import { filesOfHost } from '../compare/host-files.ts';
import { auditPolicyFile } from '../../design/site/api-server-settings.ts';

const promotion = (): [Topology, Topology] => [
  designFromRoles(['master', 'worker', 'worker']),
  designFromRoles(['master', 'master', 'master']),
];

it('asks before it resets a worker that becomes a master', () => {
  const { plan, steps } = planWithTexts(...promotion());
  expect(plan.steps.find(({ kind }) => kind === 'remove-workers')?.asksFirst).toBe(true);
  expect(steps('remove-workers')[0]?.warnings.join()).toMatch(/host-2.*labels.*taints/);
});

function withKubeadm(masters: number, ClusterConfiguration: Record<string, unknown>): Topology {
  const design = stackedDesign(masters);
  return { ...design, cluster: { ...design.cluster, kubeadm: { ClusterConfiguration } } };
}

const withDataDir = (masters: number, dataDir = '/data/etcd/'): Topology =>
  withKubeadm(masters, { etcd: { local: { dataDir } } });

it.each([
  [2, 3],
  [3, 2],
])('uses the imported folder of etcd, from %i to %i masters', (from, to) => {
  const { plan } = planWithTexts(withDataDir(from), withDataDir(to));
  const files = filesOfHost(plan.goal, 'host-m1');
  const scripts = ['backup', 'restore'].map((name) => files[`/usr/local/sbin/etcd-${name}.sh`]);
  for (const text of [JSON.stringify(plan.steps), ...scripts])
    expect(new Set(text?.match(/\/(?:data|var\/lib)\/etcd/g))).toEqual(new Set(['/data/etcd']));
});

it('does not move the folder of etcd', () => {
  const { obstacles, titles } = planWithTexts(withDataDir(3), stackedDesign(3));
  expect(obstacles).toEqual([expect.stringContaining('The etcd data stays in /data/etcd')]);
  expect(titles).toEqual([]);
});

it('keeps a folder with special characters out of commands', () => {
  const { steps } = planWithTexts(withDataDir(2, '/a; b'), withDataDir(3, '/a; b'));
  expect(steps('add-master')[0]?.undo).not.toContain('/a; b');
});

it('asks for the files of flags and volumes before a master joins', () => {
  const design = (masters: number): Topology => {
    const extraVolumes = [
      { name: 'enc', hostPath: '/srv/enc', mountPath: '/enc' },
      { name: 'log', hostPath: '/srv/log', mountPath: '/log', pathType: 'DirectoryOrCreate' },
    ];
    const made = withKubeadm(masters, { apiServer: { extraVolumes } });
    made.cluster.apiServerOptions = [{ name: 'encryption-provider-config', value: '/enc/a.yaml' }];
    return made;
  };
  expect(planWithTexts(design(2), design(3)).steps('add-master')[0]?.run).toMatch(
    /master-3 'ls -dL \/srv\/enc \/srv\/enc\/a.yaml'[^]*master-1 'sha256sum \/srv\/enc\/a.yaml'[^]*join\.sh/,
  );
});

it.each([
  [{ auditLog: true }, false],
  [{ apiServerOptions: [{ name: 'audit-policy-file', value: auditPolicyFile }] }, true],
])('asks for the audit policy unless the step brings it: %j', (settings, asks) => {
  const [from, to] = [stackedDesign(2), stackedDesign(3)];
  for (const { cluster } of [from, to]) Object.assign(cluster, settings);
  const { run = '' } = planWithTexts(from, to).steps('add-master')[0] ?? {};
  expect(run.includes(`ls -dL ${auditPolicyFile}`)).toBe(asks);
});

it('warns that a new holder of a VIP serves only the API', () => {
  const { steps } = planWithTexts(stackedDesign(3, 2), stackedDesign(3, 3));
  expect(steps('add-load-balancer')[0]?.warnings.join()).toMatch(/lb-3 .*10\.0\.0\.100.*ingress/);
  expect(steps('install-files')[0]?.warnings).toEqual([]);
});

it('names the flags for which it updates kubeadm and restarts the masters', () => {
  const { steps } = planWithTexts(stackedDesign(1), stackedDesign(3));
  for (const kind of ['install-files', 'restart-masters'] as const)
    expect(steps(kind)[0]?.run).toMatch(/kube-apiserver .*--goaway-chance=0\.001/);
  const back = planWithTexts(stackedDesign(3), stackedDesign(1));
  expect(back.steps('restart-masters')[0]?.run).toMatch(/no longer uses .*--goaway-chance/);
});

it('names the backup timer and kube-vip in the step that makes a worker a master', () => {
  const [from, to] = promotion();
  const members = to.components.flatMap(({ id, kind }) => (kind === 'control-plane' ? id : []));
  to.endpoints = [{ id: 'kv', name: 'api', kind: 'kube-vip', address: '10.0.0.100', members }];
  const { plan } = planWithTexts(from, to);
  for (const unit of ['etcd-backup.timer', 'kube-vip']) {
    const first = plan.steps.find(({ changes }) =>
      changes.some(({ services }) => services.includes(unit)),
    );
    expect(first?.kind).toBe('add-master');
  }
});

/** Runs the first `./on` command of `text` that has `word`, with `/etc` in a folder with `files`. */
function runInFolder(text: string, word: string, files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-host-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const { command = '' } = remoteCommands(text).find((each) => each.command.includes(word)) ?? {};
  for (const [name, content] of Object.entries(files)) writeFileSync(join(root, name), content);
  const script = `kubeadm() { echo uploads; }; eval ${command.replaceAll(/\/etc\/[\w/]*\//g, '')} && echo passes`;
  return spawnSync('sh', ['-c', script], { cwd: root, encoding: 'utf8' }).stdout;
}

it.each([
  ['/var/lib/etcd', '/var/lib/etcd', true],
  ['/data/etcd', '/data/etcd', false],
  ['/var/lib/etcd', '/var/lib/etcd-ssd', false],
])('first compares the folder of etcd with a manifest that has %s at %s', (flag, path, passes) => {
  const { run = '' } = planWithTexts(stackedDesign(2), stackedDesign(3)).steps('prepare')[0] ?? {};
  const manifest = `    - --data-dir=${flag}\n    - mountPath: ${flag}\n      path: ${path}\n`;
  expect(runInFolder(run, 'data-dir', { 'etcd.yaml': manifest }).includes('passes')).toBe(passes);
  expect(run).toMatch(/data-dir[^]*snapshot save/);
});

it('asks an old kubeadm only about its ConfigMap, and about the design after the upgrade', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  from.cluster.kubernetesVersion = '1.30.14';
  to.cluster.kubernetesVersion = '1.31.14';
  const { steps } = planWithTexts(from, to);
  expect(steps('prepare')[0]?.check.match(/sh -s [\w-]+/g)).toEqual([
    'sh -s check',
    'sh -s cluster',
  ]);
  expect(steps('install-files').at(-1)?.run).toMatch(/sh -s files-\d[^]*upload-config/);
  // `--from 2` skips only the dry runs, because they end step 1. No later step offers it.
  expect(steps('prepare')[0]?.check).toMatch(
    /NAME: "VALUE"[^]*--from 2`\. Those edits will be lost\.\n.*<check-manifests\.sh$/,
  );
  expect(steps('install-files').at(-1)?.run).not.toContain('--from');
});

it('looks at no flags if no manifest changes', () => {
  const { steps } = planWithTexts(stackedDesign(3, 2), stackedDesign(3, 3));
  expect(steps('prepare')[0]?.check).not.toContain('manifests');
});

it.each([
  ['', true],
  ['name: oidc-client-id\nvalue: other\nclusterName: k8s', true],
  ['name: oidc-client-id\nvalue: other', true],
  ['name: oidc-client-id\nvalue: k8s', false],
])('gives a joining master the flags that kubeadm’s configuration lacks: %j', (flags, uploads) => {
  const [from, to] = [stackedDesign(2), stackedDesign(3)];
  for (const { cluster } of [from, to])
    cluster.apiServerOptions = [{ name: 'oidc-client-id', value: 'k8s' }];
  const { run = '' } = planWithTexts(from, to).steps('install-files')[0] ?? {};
  const files = { 'kubeadm-config': `controlPlaneEndpoint: 10.0.0.100:6443\n${flags}\n` };
  expect(runInFolder(run, 'upload-config', files).includes('uploads')).toBe(uploads);
});

it('asks for the address of a load balancer that may be the API’s', () => {
  const from = stackedDesign(3, 1);
  from.endpoints = [];
  from.cluster.endpoint = '10.0.0.100';
  from.hosts = from.hosts.map((host) => (host.name === 'lb-1' ? { ...host, addresses: [] } : host));
  const { obstacles, titles } = planWithTexts(from, stackedDesign(3, 2));
  expect(obstacles).toEqual([expect.stringContaining('no address for lb-1')]);
  expect(titles).toEqual([]);
});
