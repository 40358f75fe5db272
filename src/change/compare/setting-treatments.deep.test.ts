import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { treatments, type SettingWith } from './setting-treatments.ts';

const flag = [{ name: 'v', value: '4' }];

/** A changed value for each cluster setting that affects hosts. */
const others: Required<Pick<Cluster, Exclude<keyof typeof treatments, SettingWith<'describes'>>>> =
  {
    kubernetesVersion: '1.35.2',
    endpoint: 'other.example.com',
    featureGates: { RootlessControlPlane: true },
    apiServerOptions: flag,
    controllerManagerOptions: flag,
    schedulerOptions: flag,
    kubeadm: { KubeletConfiguration: { maxPods: 50 } },
    imageRegistry: 'registry.example.com',
    registryMirrors: ['docker.io=https://mirror.example.com'],
    httpProxy: 'http://proxy.example.com:3128',
    noProxy: ['.example.com'],
    auditLog: true,
    encryptSecrets: true,
    packageSource: 'https://mirror.example.com/kubernetes',
    containerdSource: 'https://mirror.example.com/docker/linux',
    etcdSource: 'https://mirror.example.com/etcd',
    podSubnets: ['172.20.0.0/16'],
    serviceSubnets: ['172.21.0.0/16'],
    dnsDomain: 'other.local',
    apiServerPort: 7443,
    companyCa: true,
    installer: 'kubespray',
    podNetwork: 'https://mirror.example.com/calico.yaml',
    clusterName: 'other',
    sshUser: 'ops',
    sshPort: 2222,
    sshJumpHost: 'bastion',
  };

function designWith(cluster: Partial<Cluster> = {}, network: Partial<Topology['network']> = {}) {
  const base = stackedDesign(3);
  return {
    ...base,
    cluster: { ...base.cluster, ...cluster },
    network: { ...base.network, ...network },
  };
}

it.each(Object.entries(others))('never ignores a change of %s', (key, value) => {
  const base = key === 'noProxy' ? { httpProxy: others.httpProxy } : {};
  const [usual, other] = [designWith(base), designWith({ ...base, [key]: value })];
  for (const { plan } of [planWithTexts(usual, other), planWithTexts(other, usual)]) {
    const steps = plan.steps.filter(({ kind }) => kind !== 'prepare');
    expect([...steps, ...plan.obstacles, ...plan.notes]).not.toEqual([]);
  }
});

it('keeps the authorities, and takes “off” for the same as nothing', () => {
  const { plan, obstacles } = planWithTexts(designWith(), designWith({ companyCa: true }));
  expect(obstacles).toEqual([
    expect.stringContaining('The plan does not change the certificate authorities'),
  ]);
  expect(plan.goal.cluster).not.toHaveProperty('companyCa');
  expect(planWithTexts(designWith(), designWith({ companyCa: false })).obstacles).toEqual([]);
});

it('changes the package source before an upgrade', () => {
  const { packageSource, kubernetesVersion } = others;
  const { plan, steps } = planWithTexts(
    designWith(),
    designWith({ packageSource, kubernetesVersion }),
  );
  expect(plan.steps[1]?.kind).toBe('change-package-source');
  expect(steps('change-package-source')[0]).toMatchObject({
    run: expect.stringContaining(`source ${packageSource}/core:/stable:`),
    undo: expect.stringContaining('source https://pkgs.k8s.io/core:/stable:'),
  });
});

it('gives workers their mirrors, and removes old ones', () => {
  const withMirror = (registry: string): Topology =>
    topology()
      .cluster({ registryMirrors: [`${registry}=https://mirror.example.com`] })
      .stacked(1)
      .workers(1)
      .build();
  const { plan, steps } = planWithTexts(withMirror('docker.io'), withMirror('quay.io'));
  expect(steps('install-files')[0]?.run).toContain('./worker-1/install.sh');
  expect(plan.files[0]?.hosts.get('host-w1')?.parts).toMatchObject([
    {
      installed: ['/etc/containerd/certs.d/quay.io/hosts.toml'],
      removed: ['/etc/containerd/certs.d/docker.io/hosts.toml'],
    },
  ]);
});

it('loads and unloads firewall rules, and installs those of other subnets', () => {
  const kinds = (from: Topology, to: Topology) =>
    planWithTexts(from, to).plan.steps.map(({ kind }) => kind);
  const open = designWith({}, { hostFirewall: false });
  expect(kinds(open, designWith())).toEqual(['prepare', 'install-files']);
  expect(kinds(designWith(), open)).toEqual(['prepare', 'remove-firewall', 'install-files']);
  const wider = designWith({}, { hostSubnets: [{ cidr: '10.0.0.0/16', stretched: true }] });
  expect(kinds(designWith(), wider)).toEqual(['prepare', 'install-files']);
});

it('installs the files of hosts whose imported faults are gone, although the export is the same', () => {
  const from = designWith();
  for (const each of from.components) if (each.kind === 'load-balancer') each.mode = 'http';
  expect(planWithTexts(from, designWith()).plan.steps.slice(1)).toMatchObject([
    { kind: 'install-files', hosts: ['host-lb1', 'host-lb2'] },
  ]);
});

it('names the changed files that no host gets', () => {
  const behind = (crossZone: boolean): Topology => {
    const built = topology().zones(3).stacked(3).cloudLoadBalancer('aws').build();
    return { ...built, endpoints: built.endpoints.map((each) => ({ ...each, crossZone })) };
  };
  const { steps, notes } = planWithTexts(behind(false), behind(true)).plan;
  expect(steps).toEqual([]);
  expect(notes).toMatchObject([{ data: { files: ['cloud/aws/main.tf'] } }]);
});
