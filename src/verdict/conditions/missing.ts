import { ipFamily, isNetworkOrBroadcast, isUnicastHostAddress } from '../../design/model/ip.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps, type VirtualIp } from '../../design/graph/virtual-ips.ts';
import { nodeProxyOf } from '../../design/model/node-proxy.ts';
import type { Host } from '../../design/model/topology.ts';
import { listedUnknown, type FactId } from '../../design/model/unknown.ts';
import { isWaived } from '../../design/model/waivers.ts';
import { networkSettings, type Condition, type Problem } from './condition.ts';
import { problemsOf } from './problems.ts';

// A sketch can lack what clients and config files need. Until somebody chooses it, the verdict only
// says what the design would survive.

export const vipWithoutAddress: Condition<VirtualIp> = ({ address }) => address.trim() === '' && {};

export const withoutEndpoint: Condition<TopologyIndex, 'one' | 'several'> = ({
  topology,
  controlPlanes,
}) => {
  const masters = controlPlanes.length;
  if (masters === 0 || topology.cluster.endpoint.trim() !== '') return false;
  // The exported files use any name, because each node resolves it to itself.
  if (nodeProxyOf(topology.endpoints) !== undefined) return false;
  return masters === 1
    ? { data: { masters }, severity: 'warning' }
    : { says: 'several', data: { masters } };
};

/** As long as no host and no VIP has an address, somebody only sketches, and gets one note. */
export function hostsWithoutAddress(index: TopologyIndex): Problem<'missing' | 'missingAll'>[] {
  const { hosts } = index.topology;
  const needs = (host: Host): boolean =>
    (index.componentsOnHost.get(host.id) ?? []).some(({ kind }) => kind !== 'worker');
  const missing = hosts.filter((host) => needs(host) && !hasAddress(host));
  if (missing.length === 0) return [];
  if (hosts.some(hasAddress) || virtualIps(index).some(({ address }) => address.trim() !== '')) {
    return missing.map((host) => ({ says: 'missing', data: { host: host.name }, on: [host] }));
  }
  const data = { count: missing.length };
  return [{ says: 'missingAll', data, on: [networkSettings, ...missing], severity: 'info' }];
}

export function invalidAddresses(
  index: TopologyIndex,
): Problem<'notAnAddress' | 'notUnicast' | 'networkAddress'>[] {
  const subnets = index.topology.network.hostSubnets.map(({ cidr }) => cidr);
  const written = [
    ...index.topology.hosts.flatMap((host) =>
      host.addresses.map((address) => ({ address, owner: host })),
    ),
    ...virtualIps(index).map((endpoint) => ({ address: endpoint.address, owner: endpoint })),
  ];
  return written.flatMap(({ address, owner }): ReturnType<typeof invalidAddresses> => {
    if (address.trim() === '') return [];
    const subnet = subnets.find((cidr) => isNetworkOrBroadcast(cidr, address));
    const data = { address, owner: owner.name, subnet: subnet ?? '' };
    if (ipFamily(address) === undefined) return [{ data, on: [owner] }];
    if (!isUnicastHostAddress(address)) return [{ says: 'notUnicast', data, on: [owner] }];
    return subnet === undefined ? [] : [{ says: 'networkAddress', data, on: [owner] }];
  });
}

function hasAddress({ addresses }: Host): boolean {
  return addresses.some((address) => address.trim() !== '');
}

/** In the order in which a design gets them. */
const conditions = {
  'lb/vip-missing': ['vip-address', problemsOf(virtualIps, vipWithoutAddress)],
  'control-plane/no-endpoint': ['endpoint', problemsOf((index) => [index], withoutEndpoint)],
  'network/ip-invalid': [
    'address',
    problemsOf(
      (index) => [index],
      (index) => [...invalidAddresses(index), ...hostsWithoutAddress(index)],
    ),
  ],
} as const satisfies Readonly<Record<string, readonly [FactId, ReturnType<typeof problemsOf>]>>;

/** Something that the design needs before it can be installed, and that nobody has chosen. */
export interface MissingValue {
  /** The rule that reports it. */
  readonly rule: keyof typeof conditions;
  /** The elements that lack it. */
  readonly about: readonly [string, ...string[]];
}

/**
 * Returns what is missing, in the order in which to choose it. A value that exists, but is unknown, is
 * not missing.
 */
export function missingIn(index: TopologyIndex): readonly MissingValue[] {
  const { checks } = index.topology;
  const unknown = listedUnknown(index.topology);
  return (Object.keys(conditions) as MissingValue['rule'][]).flatMap((rule): MissingValue[] => {
    const [fact, problems] = conditions[rule];
    const open = new Set(unknown.flatMap((each) => (each.fact === fact ? [each.element] : [])));
    if (open.has(undefined)) return [];
    const [first, ...others] = problems(index).flatMap(({ about, severity = 'error' }) =>
      severity !== 'error' || open.has(about) || isWaived(checks.waivers, rule, about)
        ? []
        : [about],
    );
    return first === undefined ? [] : [{ rule, about: [first, ...others] }];
  });
}
