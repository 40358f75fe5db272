import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { connectionCsv } from '../../report/connection-table.ts';
import {
  distributionDesign,
  type DistributionShape,
} from '../../testing/designs/distribution-designs.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { readinessOf } from '../draft/readiness.ts';
import type { BundleFile } from '../exporter.ts';

/** Many tests read the same design, so each bundle is built once. */
const knownFiles = new Map<string, readonly BundleFile[]>();

function bundleOf(shape: DistributionShape, cluster: Partial<Cluster> = {}) {
  const plain = distributionDesign(shape);
  const design = { ...plain, cluster: { ...plain.cluster, ...cluster } };
  const key = JSON.stringify(design);
  const files = knownFiles.get(key) ?? buildDesignBundle(design, 'en').files;
  knownFiles.set(key, files);
  return (end: string): string =>
    files.flatMap(({ path, content }) => (path.endsWith(end) ? content : [])).join('');
}

it.each([
  [{ installer: 'k3s' }, '100:6443 100:6443 100:6443 100:6443'],
  [{ installer: 'k3s', front: 'on masters' }, '100:8443 100:8443 100:8443 100:8443'],
  [{ installer: 'rke2', front: 'pair' }, '100:9345 100:9345 100:9345 100:9345'],
  [{ installer: 'rke2', front: 'on masters' }, '12:9345 11:9345 11:9345 100:9345'],
  [{ installer: 'k3s', front: 'proxy' }, '12:6443 11:6443 11:6443 11:6443'],
] as const)('lets the nodes of %o join where a server responds', (shape, servers) => {
  expect(
    bundleOf(shape)('config.yaml')
      .match(/(?<=^server: https:\/\/10\.0\.0\.).*/gm)
      ?.join(' '),
  ).toBe(servers);
});

it.each(['k3s', 'rke2'] as const)(
  'lets a worker of %s join with the token for agents',
  (installer) => {
    expect(bundleOf({ installer })(`worker-1/etc/rancher/${installer}/config.yaml`)).toMatch(
      /^token-file: .*\/agent-token$/m,
    );
  },
);

it('keeps the files of a node out of the script of its load balancer', () => {
  const file = bundleOf({ installer: 'k3s', front: 'on masters' });
  expect(file('install.sh')).toContain('haproxy');
  expect(file('install.sh')).not.toContain('rancher');
  expect(file('setup.sh')).toBe('');
});

it('lets the masters run pods only if there is no worker', () => {
  expect(bundleOf({ installer: 'k3s', workers: 0 })('config.yaml')).not.toContain('node-taint');
  expect(bundleOf({ installer: 'k3s' })('config.yaml')).toContain('node-taint');
  expect(bundleOf({ installer: 'k0s', workers: 0 })('k0sctl.yaml')).toContain('noTaints: true');
});

it.each([
  ['pair', 'externalAddress'],
  ['masters', 'nodeLocalLoadBalancing'],
  ['on masters', 'nodeLocalLoadBalancing'],
] as const)('gives k0s with the front “%s” only %s', (front, key) => {
  expect(
    bundleOf({ installer: 'k0s', front })('k0sctl.yaml').match(/externalAddress|nodeLocal\w+/g),
  ).toEqual([key]);
});

it('keeps k0sctl from reading a flag as a variable', () => {
  const apiServerOptions = [{ name: 'oidc-client-id', value: 'a$HOME' }];
  expect(bundleOf({ installer: 'k0s' }, { apiServerOptions })('k0sctl.yaml')).toContain('a$$HOME');
});

it('names what the files ignore, an unknown release, and the DNS record', () => {
  const readme = bundleOf(
    { installer: 'k0s', setting: 'company' },
    { companyCa: true, kubernetesVersion: '1.36.0' },
  )('README.md');
  expect(readme).toContain('Audit log, Encrypt Secrets, Company CA, Registry mirrors');
  expect(readme).toContain('cannot confirm that k0s has');
  expect(readme).toContain('In your DNS servers, point `api.corp.internal` to “10.0.0.100”');
  expect(readme).toContain('never installed a cluster');
});

it('is not ready with an etcd that no file installs', () => {
  const design = distributionDesign({ installer: 'k0s', hasEtcdHosts: true });
  expect(readinessOf(buildDesignBundle(design, 'en'))).toBe('unbuildable');
  const waivers = [
    { rule: 'control-plane/not-exported', severity: 'off' as const, reason: 'Ours' },
  ];
  const waived = { ...design, checks: { ...design.checks, waivers } };
  expect(readinessOf(buildDesignBundle(waived, 'en'))).toBe('incomplete');
});

it('has the connections of each installer in the firewall table', () => {
  const k0s = bundleOf({ installer: 'k0s' })('firewall.csv');
  expect(k0s).toContain('224.0.0.18');
  expect(k0s).not.toContain(',2379,');
  const talos = bundleOf({ installer: 'talos', front: 'pair' })('firewall.csv');
  expect(talos).toMatch(/^Clients outside.*10\.0\.0\.14,50000,/m);
  expect(talos).toMatch(/10\.0\.0\.14[\d. ]*,all masters,10\.0\.0\.11[\d. ]*,6443,/);
  const k3s = bundleOf({ installer: 'k3s' })('firewall.csv');
  expect(k3s).toMatch(/^all nodes,[^,]+,all nodes,[^,]+,10250,TCP,metrics/m);
  expect(k3s).not.toContain('logs and exec');
});

it.each(['talos', 'k0s'] as const)('does not call the VIP of %s kube-vip', (installer) => {
  const file = bundleOf({ installer });
  const lines = ['.md', '.mmd', 'inventory.txt'].flatMap((end) => file(end).split('\n'));
  // “kube-vip” may still appear in the ids of rules and shapes.
  expect(lines.filter((line) => !line.includes('%%') && /(?<![/:])kube-vip/.test(line))).toEqual(
    [],
  );
});

it('keeps Talos from adding /v2 to a mirror that has it', () => {
  const registryMirrors = ['docker.io=https://m.corp/v2/hub', 'quay.io=https://q.corp'];
  const patch = bundleOf({ installer: 'talos' }, { registryMirrors })('all.yaml');
  expect(patch).toContain('/v2/hub\n    overridePath: true');
  expect(patch.match(/overridePath/g)).toHaveLength(1);
});

it('tells k0s its family, which a DNS name does not show', () => {
  const file = bundleOf(
    { installer: 'k0s', front: 'pair', setting: 'company' },
    { podSubnets: ['fd10::/56'], serviceSubnets: ['fd20::/112'] },
  );
  expect(file('k0sctl.yaml')).toContain('primaryAddressFamily: IPv6');
});

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'has a step for the backup target of %s',
  (installer) => {
    const readme = bundleOf({ installer })('README.md');
    expect(readme).toMatch(/^\d+\. Set up a job .*`backup\.example\.internal`/m);
    expect(readme).not.toMatch(/ignore these.*Backup target/);
  },
);

it('does not claim to have the settings of an installer without its files', () => {
  const claim = 'install your cluster with';
  expect(bundleOf({ installer: 'k0s' })('README.md')).toContain(claim);
  expect(bundleOf({ installer: 'k0s', hasEtcdHosts: true })('README.md')).not.toContain(claim);
});

describe.each([
  ['k3s', 'udp/8472', true],
  ['rke2', 'udp/8472 tcp/9099', false],
  ['talos', 'udp/4789', true],
  ['k0s', 'tcp/179 IP-in-IP', false],
] as const)('the pod network of %s', (installer, builtIn, isFlannel) => {
  const off = /flannel-backend: none|cni: none|name: none|provider: custom/;

  it.each([
    ['', builtIn, false],
    ['flannel', builtIn, false],
    ['Cilium', 'udp/8472 tcp/4240', true],
    ['calico', 'udp/4789 tcp/5473', true],
    ['network.yaml', '', true],
  ])('is the same in files, text and firewall table for “%s”', (podNetwork, ports, isOff) => {
    const file = bundleOf({ installer }, { podNetwork });
    const readme = file('README.md');
    const rows = Array.from(
      readme.matchAll(/\| (\d*) \| (\S+) \| the network plugin/g),
      ([, port, protocol]) => (port ? `${protocol?.toLowerCase()}/${port}` : protocol),
    );
    expect(rows.join(' ')).toBe(ports);
    expect(readme.match(/(?<=`)(?:(?:udp|tcp)\/\d+|IP-in-IP)/g) ?? []).toEqual(rows);
    expect(off.test(file('.yaml'))).toBe(isOff);
    expect(/ignore these.*Network plugin/.test(readme)).toBe(
      podNetwork === 'flannel' && !isFlannel,
    );
  });

  it.each(['cilium', 'calico'])(
    'is installed with Helm before the other closing steps: %s',
    (podNetwork) => {
      const file = bundleOf({ installer }, { podNetwork });
      const inputs = file('README.md').match(/(?<= <)(?:pod-network|tools)\/\S+/g) ?? [];
      const paths = [
        `pod-network/${podNetwork}-values.yaml`,
        'tools/label-nodes.sh',
        'tools/spread-dns.sh',
      ];
      expect([...new Set(inputs)]).toEqual(paths);
      expect(paths.map(file)).not.toContain('');
      expect(file('README.md')).toMatch(/KUBECONFIG=(?:private|\/etc\/rancher)\S+ helm upgrade/);
      expect(/hostRoot|Nftables/.test(file('values.yaml'))).toBe(installer === 'talos');
    },
  );

  it('stays on without IPv4', () => {
    const networks = { podSubnets: ['fd10::/56'], serviceSubnets: ['fd20::/112'] };
    expect(bundleOf({ installer }, networks)('README.md')).toMatch(/installs \S+, which needs/);
  });

  it('is unknown in a running cluster', () => {
    const design = distributionDesign({ installer });
    const checks = {
      ...design.checks,
      running: true,
      runningVersion: design.cluster.kubernetesVersion,
    };
    expect(connectionCsv(indexTopology({ ...design, checks }), 'en')).not.toContain('plugin');
  });
});

it('opens the pod network for servers that run only etcd', () => {
  const table = bundleOf({ installer: 'k3s', hasEtcdHosts: true })('firewall.csv');
  expect(/([^,]+),8472,UDP/.exec(table)?.[1]?.split(' ')).toHaveLength(7);
});

it('lets the workers of k0s reach each other’s kubelets', () => {
  expect(bundleOf({ installer: 'k0s', workers: 2 })('firewall.csv')).toMatch(
    /10\.0\.0\.14 10\.0\.0\.15,[^,]+,10\.0\.0\.14 10\.0\.0\.15,10250,/,
  );
});

it.each([
  ['azure', '', true],
  ['aws', '', true],
  ['azure', 'calico', false],
  ['on-premises', '', false],
] as const)('warns of kube-router in %s with “%s”: %s', (environment, podNetwork, warns) => {
  const readme = bundleOf({ installer: 'k0s' }, { environment, podNetwork })('README.md');
  expect(readme.includes('Check the pod network before')).toBe(warns);
});

describe('a lost first master', () => {
  const advice = (shape: DistributionShape) =>
    bundleOf(shape)('README.md')
      .split('\n## ')
      .find((section) => section.startsWith('If '));

  it.each(['k3s', 'rke2', 'k0s'] as const)(
    'of %s gets its address and load balancer',
    (installer) => {
      expect(advice({ installer })).toContain('the address `10.0.0.11`');
      expect(advice({ installer, front: 'on masters' })).toContain('sh install.sh');
      expect(advice({ installer, front: 'pair' })).not.toContain('install.sh');
    },
  );

  it('of k0s has a new ssh key, which k0sctl would refuse', () => {
    expect(advice({ installer: 'k0s' })).toMatch(/`\.\/on \S+ --forget`/);
  });
});

it.each([
  ['k3s', /^\d+\. .*ufw.*`10\.244\.0\.0\/16`, `10\.96\./m],
  ['rke2', /^\d+\. .*firewalld or `nm-cloud-setup`/m],
  ['talos', /^\d+\. .*`discovery\.talos\.dev`/m],
] as const)('has a step for the traffic of %s that the firewall table lacks', (installer, step) => {
  expect(bundleOf({ installer })('README.md')).toMatch(step);
});

it.each([
  ['k3s', 1],
  ['rke2', 0],
] as const)('gives %s two servers and a host with only etcd', (installer, toleratedPrograms) => {
  const design = distributionDesign({ installer, front: 'pair', masters: 2, hasEtcdHosts: true });
  const { controlPlanes, etcdMembers } = indexTopology(structuredClone(design));
  for (const [at, { host }] of controlPlanes.entries())
    design.components.find(({ id }) => id === etcdMembers[at]?.id)!.host = host;
  const roles = buildDesignBundle(design, 'en')
    .files.filter(({ path }) => /(?:etcd|master)-.*config\.yaml$/.test(path))
    .map(({ content }) => content.match(/disable-(?:apiserver|etcd)/g));
  expect(roles).toEqual([['disable-apiserver'], null, null]);
  expect(connectionCsv(indexTopology(design), 'en')).toMatch(
    new RegExp(
      `${design.hosts.find(({ name }) => name === 'etcd-3')!.addresses[0]}\\b.*kube-proxy to the API`,
    ),
  );
  const index = indexTopology(design);
  expect(runDiagnostics(index).map(({ rule }) => rule)).not.toContain('security/cert-short');
  // An API server of RKE2 keeps running when its local etcd member fails, and a TCP check keeps it
  // in the pool.
  const { host, component } = computeTolerance(index).tolerates;
  expect([host?.tolerated, component?.tolerated]).toEqual([1, toleratedPrograms]);
});

it.each([
  [2500, '15,10,2'],
  [5000, '15,10,2'],
  [7200, '20,15,2'],
])('fits the timers of kube-vip to an election timeout of %i ms', (timeout, timers) => {
  const design = distributionDesign({ installer: 'k3s' });
  design.etcdClusters[0]!.electionTimeout = timeout;
  const manifest = buildDesignBundle(design, 'en').files.find(({ path }) =>
    path.endsWith('kube-vip.yaml'),
  );
  expect(manifest?.content.match(/(?<=(?:duration|deadline|period)\s+value: ")\d+/g)?.join()).toBe(
    timers,
  );
});

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'names neither kubeadm nor setup.sh in the scripts for %s',
  (installer) => {
    const file = bundleOf({ installer, front: 'pair' });
    const scripts = file('install.sh') + file('verify.sh') + file('on').replace(file('.json'), '');
    expect(scripts.match(/.*(?:kubeadm|setup\.sh).*/g)).toBeNull();
  },
);
