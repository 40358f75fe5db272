import * as fc from 'fast-check';
import { applyCommand } from '../../design/commands/apply.ts';
import type { DistributionId, InstallerId } from '../../design/model/control-plane/installer.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

const ids = ['k3s', 'rke2', 'talos', 'k0s'] as const;

/** Sets the installer through the `update-settings` command, as the page does. */
export function chooseInstaller(installer: InstallerId, design: Topology): Topology {
  const result = applyCommand(design, {
    type: 'update-settings',
    part: 'cluster',
    patch: { installer },
  });
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

const company: Partial<Cluster> = {
  endpoint: 'api.corp.internal',
  registryMirrors: [
    'docker.io=https://mirror.corp.internal/v2/hub',
    '_default=https://all.corp.internal',
  ],
  httpProxy: 'http://proxy.corp.internal:3128',
  auditLog: true,
  encryptSecrets: true,
  sshJumpHost: 'ops@bastion.corp.internal:2222',
  apiServerOptions: [{ name: 'event-ttl', value: '2h' }],
  controllerManagerOptions: [{ name: 'v', value: '2' }],
  schedulerOptions: [{ name: 'v', value: '2' }],
};

const settings = {
  plain: {},
  company,
  'own network': { podNetwork: 'none', apiServerPort: 6445 },
  'dual stack': {
    podSubnets: ['10.244.0.0/16', 'fd00:244::/56'],
    serviceSubnets: ['10.96.0.0/16', 'fd00:96::/112'],
  },
} satisfies Record<string, Partial<Cluster>>;

export interface DistributionShape {
  readonly installer: DistributionId;
  readonly front?: 'masters' | 'pair' | 'on masters' | 'outside' | 'cloud' | 'proxy';
  readonly setting?: keyof typeof settings;
  readonly masters?: number;
  readonly workers?: number;
  readonly hasZones?: boolean;
  readonly hasEtcdHosts?: boolean;
  /** Whether hosts get names such as `srv900`, from which no role can be guessed. */
  readonly hasOwnNames?: boolean;
}

export function distributionDesign(shape: DistributionShape): Topology {
  const { installer, front = 'masters', setting = 'plain', masters = 3, workers = 1 } = shape;
  const design = topology().cluster({ endpoint: '', ...settings[setting] });
  if (shape.hasZones === true) design.zones(3);
  if (shape.hasEtcdHosts === true) design.controlPlanes(masters).externalEtcd(3);
  else design.stacked(masters);
  design.workers(workers);
  if (front === 'masters') design.kubeVip('10.0.0.100');
  if (front === 'pair') design.loadBalancers(2).vip('10.0.0.100');
  if (front === 'on masters') design.loadBalancersOnMasters().vip('10.0.0.100');
  if (front === 'outside') design.externalLoadBalancer();
  if (front === 'cloud') design.cloudLoadBalancer('aws', { address: '10.0.0.100' });
  if (front === 'proxy') design.nodeProxy();
  const built = design.oneSegment().build();
  for (const [at, host] of built.hosts.entries()) {
    host.addresses = [
      `10.0.0.${at + 11}`,
      ...(setting === 'dual stack' && !host.name.startsWith('lb') ? [`fd00::${at + 11}`] : []),
    ];
    if (shape.hasOwnNames === true) host.name = `srv${900 - at}`;
  }
  const chosen = chooseInstaller(installer, built);
  for (const each of [...chosen.components, ...chosen.endpoints]) {
    if (
      each.kind === 'external-lb' ||
      each.kind === 'cloud-lb' ||
      (each.kind === 'load-balancer' && front === 'pair')
    )
      each.port = chosen.cluster.apiServerPort;
  }
  return chosen;
}

function isBuildable({ installer, front, hasEtcdHosts }: DistributionShape): boolean {
  if (installer === 'talos' && front === 'on masters') return false;
  return hasEtcdHosts !== true || installer === 'k3s' || installer === 'rke2';
}

export const arbitraryDistributionShape = (
  installer: DistributionId,
): fc.Arbitrary<DistributionShape> =>
  fc
    .record({
      installer: fc.constant(installer),
      front: fc.constantFrom('masters', 'pair', 'on masters', 'outside', 'cloud', 'proxy'),
      setting: fc.constantFrom('plain', 'company', 'own network', 'dual stack'),
      masters: fc.constantFrom(3, 2, 5),
      workers: fc.constantFrom(1, 0, 3),
      hasZones: fc.boolean(),
      hasEtcdHosts: fc.boolean(),
      hasOwnNames: fc.boolean(),
    })
    .filter(isBuildable);

/**
 * Sample designs that together cover every config key that Quorate writes for k3s, RKE2, Talos and
 * k0s.
 */
export function distributionSamples() {
  return ids
    .flatMap((installer): DistributionShape[] => [
      { installer, setting: 'company', hasZones: true },
      { installer, setting: 'dual stack', front: 'pair', workers: 0 },
      { installer, setting: 'own network', front: 'outside' },
      { installer, setting: 'plain', hasEtcdHosts: true },
    ])
    .filter(isBuildable)
    .map((shape) => ({ ...shape, design: distributionDesign(shape) }));
}
