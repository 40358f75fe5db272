import { componentPrefixes } from '../model/wording/kind-names.ts';
import {
  hostnameSlug,
  identifierSlug,
  uniqueNames,
  roleNameIfNonLatin,
} from '../../format/slug.ts';
import { nodeAddress, type TopologyIndex } from '../graph/topology-index.ts';
import { freeName } from '../model/ids.ts';
import { canonicalIp, ipFamily, type IpFamily } from '../model/network/ip.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import type { Component, EtcdCluster, EtcdMember } from '../model/topology.ts';
import { sshAccessOf, type Access } from './access.ts';
import type { SiteHost } from './site-host.ts';
import { resolveApiEndpoint, type ApiEndpoint } from './api-endpoint.ts';

export type { SiteHost } from './site-host.ts';

export interface Site {
  readonly access: Access;
  readonly hosts: readonly SiteHost[];
  readonly hostById: ReadonlyMap<string, SiteHost>;
  /** Name of each master as a server behind a load balancer. Plain characters, unique. */
  readonly serverNames: ReadonlyMap<string, string>;
  /** Name of each etcd member, unique in the design: ETCD_NAME, and the key in the initial cluster. */
  readonly memberNames: ReadonlyMap<string, string>;
  /** Name of each VIP as a VRRP instance. */
  readonly vrrpNames: ReadonlyMap<string, string>;
  readonly controlPlanes: readonly SiteHost[];
  readonly loadBalancers: readonly SiteHost[];
  readonly workers: readonly SiteHost[];
  readonly externalClusters: readonly ExternalCluster[];
  readonly endpoint: ApiEndpoint;
}

/** An external etcd cluster, run by systemd, with the members that get config files. */
export interface ExternalCluster {
  readonly cluster: EtcdCluster;
  readonly members: readonly ExternalMember[];
}

export interface ExternalMember {
  readonly at: SiteHost;
  readonly member: EtcdMember;
  readonly name: string;
  readonly learner: boolean;
}

// Names that Windows opens as a device, whatever follows the first dot.
const DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/;

function safeHostName(text: string): string {
  const slug = hostnameSlug(text, 'host');
  return DEVICE.test(slug) ? `host-${slug}` : slug;
}

function rolePrefixOf({ componentsOnHost }: TopologyIndex, host: string): string {
  const kinds = componentsOnHost.get(host)?.map(({ kind }) => kind) ?? [];
  const kind = kinds.includes('control-plane') ? 'control-plane' : kinds[0];
  return kind === undefined ? 'host' : componentPrefixes[kind];
}

/** A name of which no letter or digit would remain, such as `主节点一`, becomes `master-1`. */
function latinHostNames(index: TopologyIndex): string[] {
  const hosts = [...index.hosts.values()];
  const used = new Set(hosts.map(({ name }) => name.toLowerCase()));
  return hosts.map(({ id, name }) => {
    const role = rolePrefixOf(index, id);
    if (!/\p{L}/u.test(name) || hostnameSlug(name, '') !== '')
      return roleNameIfNonLatin(name, role);
    const free = freeName(role, used);
    used.add(free);
    return free;
  });
}

export const buildSite = memoizeWeak((index: TopologyIndex): Site => {
  const drawn = [...index.hosts.values()];
  const names = uniqueNames(latinHostNames(index), safeHostName);
  const access = sshAccessOf(index.topology.cluster);
  const hasKubeVip = index.topology.endpoints.some(({ kind }) => kind === 'kube-vip');
  const hosts = drawn.map((host, at): SiteHost => {
    const name = names[at] ?? safeHostName(host.name);
    const components = index.componentsOnHost.get(host.id) ?? [];
    const first = nodeAddress(host);
    return {
      host,
      access,
      kubeadm: index.topology.cluster.kubeadm,
      name,
      folder: `hosts/${name}`,
      address: first === undefined ? undefined : canonicalIp(first),
      addresses: [...new Set(host.addresses.flatMap((address) => canonicalIp(address) ?? []))],
      loadBalancer: firstComponentOfKind(components, 'load-balancer'),
      controlPlane: firstComponentOfKind(components, 'control-plane'),
      worker: firstComponentOfKind(components, 'worker'),
      etcd: firstComponentOfKind(components, 'etcd'),
      mayRunKubeVip: hasKubeVip && firstComponentOfKind(components, 'control-plane') !== undefined,
    };
  });
  const hostById = new Map(hosts.map((at) => [at.host.id, at]));
  const memberNames = uniqueSlugsById(index.etcdMembers, (name) => hostnameSlug(name, 'etcd'));
  const controlPlanes = hosts.filter(({ controlPlane }) => controlPlane !== undefined);
  const loadBalancers = hosts.filter(({ loadBalancer }) => loadBalancer !== undefined);
  return {
    access,
    hosts,
    hostById,
    serverNames: uniqueSlugsById(index.controlPlanes, (name) => identifierSlug(name, 'master')),
    memberNames,
    vrrpNames: uniqueSlugsById(
      index.topology.endpoints.filter(({ kind }) => kind === 'vip'),
      (name) => identifierSlug(name, 'vip'),
    ),
    controlPlanes: hostsInComponentOrder(index.controlPlanes, controlPlanes, hostById),
    loadBalancers: hostsInComponentOrder(index.loadBalancers, loadBalancers, hostById),
    workers: hosts.filter(
      ({ worker, controlPlane }) => worker !== undefined && controlPlane === undefined,
    ),
    externalClusters: [...index.clusters.values()].flatMap((cluster) =>
      cluster.placement === 'external'
        ? [{ cluster, members: externalEtcdMembersOf(index, cluster, hostById, memberNames) }]
        : [],
    ),
    endpoint: resolveApiEndpoint(index, hostById),
  };
});

function firstComponentOfKind<K extends Component['kind']>(
  components: readonly Component[],
  kind: K,
): Extract<Component, { kind: K }> | undefined {
  return components.find(
    (component): component is Extract<Component, { kind: K }> => component.kind === kind,
  );
}

function uniqueSlugsById(
  elements: readonly { readonly id: string; readonly name: string }[],
  slug: (name: string) => string,
): Map<string, string> {
  const names = uniqueNames(
    elements.map(({ name }) => name),
    slug,
  );
  return new Map(elements.map(({ id, name }, at) => [id, names[at] ?? slug(name)]));
}

/** Returns hosts in the order of their components. The first master initialises the cluster. */
function hostsInComponentOrder(
  components: readonly Component[],
  hosts: readonly SiteHost[],
  hostById: ReadonlyMap<string, SiteHost>,
): SiteHost[] {
  const wanted = new Set(hosts);
  const ordered = new Set<SiteHost>();
  for (const component of components) {
    const at = hostById.get(component.host);
    if (at !== undefined && wanted.has(at)) ordered.add(at);
  }
  return [...ordered];
}

function externalEtcdMembersOf(
  index: TopologyIndex,
  cluster: EtcdCluster,
  hostById: ReadonlyMap<string, SiteHost>,
  names: ReadonlyMap<string, string>,
): ExternalMember[] {
  return index.etcdMembers.flatMap((member): ExternalMember[] => {
    const at = hostById.get(member.host);
    const name = names.get(member.id);
    if (index.clusterOfMember.get(member.id) !== cluster) return [];
    if (at === undefined || at.etcd !== member || name === undefined) return [];
    return [{ at, member, name, learner: index.learners.has(member.id) }];
  });
}

/**
 * Returns a host's address in one family: the node address if possible, otherwise the first match.
 */
export function addressInFamily(at: SiteHost, family: IpFamily): string | undefined {
  return at.address !== undefined && ipFamily(at.address) === family
    ? at.address
    : at.addresses.find((address) => ipFamily(address) === family);
}

/** Whether any address is IPv6, so that this protocol must be supported too. */
export function usesIpv6(addresses: Iterable<string>): boolean {
  return [...addresses].some((address) => ipFamily(address) === 'IPv6');
}

/** Puts an IPv6 address in brackets, for a URL or `host:port`. */
export function urlHost(address: string): string {
  return address.includes(':') ? `[${address}]` : address;
}

const mostListedHosts = 200;

/**
 * The hosts to list in files that every host gets. A large design leaves out pure workers, because
 * its bundle would otherwise grow quadratically.
 */
export function hostsForSharedFiles({ hosts }: Site): readonly SiteHost[] {
  if (hosts.length <= mostListedHosts) return hosts;
  return hosts.filter((at) => (at.loadBalancer ?? at.controlPlane ?? at.etcd) !== undefined);
}
