import { expect, it } from 'vitest';
import type { Topology } from '../design/model/topology.ts';
import { designFromRoles } from '../testing/cast-design.ts';
import { planWithTexts, stackedDesign } from '../testing/planned.ts';
import { filesOfHost } from './host-files.ts';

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
  expect(obstacles).toEqual([expect.stringContaining('stays in its folder')]);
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
  expect(back.steps('restart-masters')[0]?.run).toMatch(/drops .*--goaway-chance/);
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
