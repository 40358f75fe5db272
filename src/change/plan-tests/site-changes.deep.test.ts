import { expect, it } from 'vitest';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { externalDesign, planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';

const withCluster = (patch: Partial<Cluster>, design = stackedDesign(3)): Topology => ({
  ...design,
  cluster: { ...design.cluster, ...patch },
});

function patchFirstElement(
  part: 'endpoints' | 'etcdClusters',
  patch: object,
  design = stackedDesign(3),
) {
  Object.assign(design[part][0] ?? {}, patch);
  return design;
}

const httpProxy = 'http://new.example.com:3128';
const oldProxy = 'http://old.example.com:3128';
const packageSource = 'https://mirror.example.com/k8s';

it.each([
  ['', httpProxy],
  [oldProxy, httpProxy],
  [oldProxy, ''],
])('reads a new package source through the new proxy: “%s” to “%s”', (old, next) => {
  const [step] = planWithTexts(
    withCluster({ httpProxy: old }),
    withCluster({ httpProxy: next, packageSource }),
  ).steps('change-package-source');
  expect(step?.run).not.toContain('http-proxy.env');
  expect(step?.run.includes(httpProxy)).toBe(next !== '');
  expect(step?.undo.includes('http-proxy.env')).toBe(old !== '');
});

it.each([3, 5])('upgrades %i masters through the new proxy', (masters) => {
  const to = withCluster({ httpProxy, kubernetesVersion: '1.35.2' });
  const [step] = planWithTexts(stackedDesign(masters), to).steps('upgrade-kubernetes');
  expect(step?.run).toContain('http-proxy.env');
});

it('has no step for the public source written out, or for another comment', () => {
  for (const to of [
    withCluster({ packageSource: 'https://pkgs.k8s.io' }),
    withCluster({ packageSource: 'https://pkgs.k8s.io/core:/stable:/' }),
    patchFirstElement('etcdClusters', { backupTarget: 'backup.example.com' }),
  ])
    expect(planWithTexts(stackedDesign(3), to).titles).toEqual([]);
});

it.each([2, 3])('makes the VRRP password once, coming from version %i', (vrrpVersion) => {
  const guarded = patchFirstElement('endpoints', { vrrpVersion: 2, authentication: true });
  const run = (from: Topology, to: Topology) =>
    planWithTexts(from, to).steps('install-files')[0]?.run;
  expect(run(patchFirstElement('endpoints', { vrrpVersion }), guarded)).toMatch(
    /urandom[^]*lb-2 .*vrrp-password[^]*lb-1\/install.sh[^]*stop keepalived/,
  );
  expect(run(guarded, withCluster({ httpProxy }, guarded))).not.toContain('vrrp-password');
});

it('asks for the key of the etcd CA only if members or masters change', () => {
  const asks = (to: Topology, dead: string[] = []) =>
    JSON.stringify(planWithTexts(externalDesign(3), to, dead).plan.steps).includes('/ca.key');
  expect(asks(withCluster({ httpProxy }, externalDesign(3)))).toBe(false);
  expect(
    asks(patchFirstElement('etcdClusters', { quotaBackendBytes: 2 ** 32 }, externalDesign(3))),
  ).toBe(false);
  expect(asks(externalDesign(5))).toBe(true);
  expect(asks(externalDesign(3), ['host-m1'])).toBe(true);
});

it('says that a new proxy restarts containerd, and has a rollback', () => {
  const [step] = planWithTexts(stackedDesign(3), withCluster({ httpProxy })).steps('install-files');
  expect(step?.run).toContain('containerd restarts');
  expect(step?.undo).toContain('./master-1/install.sh --undo');
});

it.each([
  ['1.35.2', '1.35'],
  ['1.35', '1.35.2'],
])('says why it does not go from %s to %s', (old, next) => {
  const { plan } = planWithTexts(
    withCluster({ kubernetesVersion: old }),
    withCluster({ kubernetesVersion: next }),
  );
  expect(JSON.stringify(plan.notes)).toContain('v1.35.0');
});

it('gives a joining host the new source and the new proxy together', () => {
  const { plan } = planWithTexts(
    stackedDesign(3),
    withCluster({ httpProxy, packageSource }, stackedDesign(5)),
  );
  expect(plan.files[0]?.topology.cluster).toMatchObject({ httpProxy, packageSource });
});
