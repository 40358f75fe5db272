import { componentPrefixes } from '../../model/kind-names.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { vipHostsOf, virtualIps } from '../../graph/virtual-ips.ts';
import { blankTopology } from '../../model/blank-topology.ts';
import { exampleInterface, isExample, withExampleValues } from '../../model/examples.ts';
import { fallbackHealthCheck } from '../../model/installer.ts';
import { cidrContains } from '../../model/ip.ts';
import { newEtcdVersion } from '../../model/releases/newest.ts';
import {
  hasAddress,
  hasDevices,
  hasHolders,
  leadsToBalancers,
} from '../../model/schema/endpoint-traits.ts';
import { isTemplateName } from '../../model/templates/registry.ts';
import {
  elementCollections,
  type Component,
  type Endpoint,
  type Host,
  type Topology,
  type TopologyElement,
} from '../../model/topology.ts';
import { layerFacts, listedUnknownFacts } from '../../model/unknown.ts';
import { DesignDraft } from '../draft.ts';
import { applyPatch, idSource } from '../edit.ts';
import { softwareSettings } from '../layers/balancer-software.ts';
import { addMissingLinks, giveMastersEtcd } from '../layers/missing-parts.ts';
import { usedAddresses, withUsableClusterCidrs } from '../parts/proposed-addresses.ts';
import { nextVrrpPriority } from '../wiring/add-load-balancer.ts';
import { apiNameInList, sortNumberedDomains, isEndpointName } from './list-names.ts';
import { withListedSubnets } from './listed-subnets.ts';
import { pairElements } from './pair-elements.ts';

const usual = blankTopology().cluster;

/**
 * Replaces the hosts, roles and locations of `design` with those of a host list. Settings are kept,
 * and so is the API endpoint if it fits the new hosts.
 * @param read the design that was built from the list alone
 * @param namesSoftware whether the list names the software of its load balancers
 */
export function withListedHosts(design: Topology, read: Topology, namesSoftware = false): Topology {
  const list = withAssumedStackedEtcd(read);
  const pairs = pairElements(design, list);
  const listed = withInheritedIds(design, pairs, list);
  const fronts = listed.endpoints.length > 0 ? [] : reusableEndpoints(design, listed);
  const kept = keepOnlyElements(
    design,
    new Set([...pairs.values(), ...fronts.map(({ id }) => id)]),
  );
  const { hosts, components, clusters, endpoints, domains } = indexTopology(kept);
  const examples = new Set([...(design.checks.examples ?? []), ...newExampleInterface(design)]);
  for (const each of nonExampleValues(listed)) examples.delete(each);
  const drawn: Topology = {
    ...kept,
    metadata: { ...kept.metadata, name: nameAfterReplacing(design) },
    cluster: { ...kept.cluster, ...kubernetesVersionPatch(listed), ...apiNameInList(listed) },
    failureDomains: sortNumberedDomains(listed.failureDomains).map(
      (each) =>
        applyPatch({ ...domains.get(each.id), ...each }, { parent: each.parent }) as typeof each,
    ),
    hosts: listed.hosts.map((each) => mergeHost(each, hosts.get(each.id), design, listed)),
    components: listed.components.reduce<Component[]>((made, each) => {
      made.push(mergeComponent(each, components.get(each.id), design, made, namesSoftware));
      return made;
    }, []),
    etcdClusters: listed.etcdClusters.map((each) => ({
      ...(clusters.get(each.id) ?? { ...each, version: newEtcdVersion }),
      placement: each.placement,
      members: each.members,
    })),
    endpoints: [
      ...listed.endpoints.map((each) => mergeEndpoint(each, endpoints.get(each.id))),
      ...kept.endpoints.flatMap((each) =>
        listed.endpoints.length > 0 ? [] : [withNewVipHolders(each, design, listed)],
      ),
    ],
    links: listed.links,
    checks: mergeChecks(kept, listed, fronts.length > 0),
    layout: {},
  };
  const linked = withEdits(withExampleValues(drawn, examples), addMissingLinks);
  const subnets = listed.network.hostSubnets.map(({ cidr }) => cidr);
  return withUsableClusterCidrs(withListedSubnets(withoutOldAddresses(design, linked), subnets));
}

/**
 * The design's name after its hosts are replaced. A template's name is reset, because it describes
 * the old hosts.
 */
function nameAfterReplacing({ hosts, metadata: { name } }: Topology): string {
  return hosts.length > 0 && isTemplateName(name) ? blankTopology().metadata.name : name;
}

/** Whether a list is probably meant instead of the hosts of a design, and not in addition to them. */
export function shouldReplaceHosts(design: Topology, listed: Topology): boolean {
  if (design.hosts.length === 0) return true;
  const countMasters = (topology: Topology): number => indexTopology(topology).controlPlanes.length;
  const roles = new Set(listed.components.map(({ kind }) => kind));
  // Whether the list can be the whole cluster. One master pasted into a design with three is an
  // addition, and so are masters pasted into a design with only load balancers.
  const isWhole =
    countMasters(design) > 0
      ? countMasters(listed) * 3 > countMasters(design)
      : design.components.every(({ kind }) => roles.has(kind));
  const isOther = !listed.hosts.every(hasGeneratedName) || restartsNumbering(design, listed);
  return isWhole && design.hosts.every(hasGeneratedName) && isOther;
}

/**
 * Whether the list restarts at `master-1` with a different set of hosts, while `design` has only
 * example addresses.
 */
function restartsNumbering(design: Topology, listed: Topology): boolean {
  const lacksHostOf = (one: Topology, other: Topology): boolean =>
    other.hosts.some(({ name }) => !one.hosts.some((each) => each.name === name));
  return (
    design.hosts.every(({ addresses }) => addresses.every((each) => isExample(design, each))) &&
    listed.hosts.some(({ name }) => /^master-?0{0,3}1$/.test(name)) &&
    lacksHostOf(listed, design) &&
    (lacksHostOf(design, listed) || indexTopology(listed).loadBalancers.length > 0)
  );
}

function hasGeneratedName({ name }: Host): boolean {
  return ['host', ...Object.values(componentPrefixes)].includes(name.replace(/-?(?<!\d)\d+$/, ''));
}

function withEdits(topology: Topology, edit: (draft: DesignDraft) => void): Topology {
  const draft = new DesignDraft(indexTopology(topology));
  edit(draft);
  return draft.index.topology;
}

/** Adds stacked etcd if the list has no etcd, and records `etcd-placement` as an open question. */
function withAssumedStackedEtcd(listed: Topology): Topology {
  if (listed.components.some(({ kind }) => kind === 'etcd')) return listed;
  const stacked = withEdits(listed, giveMastersEtcd);
  const unknown = [...(stacked.checks.unknown ?? []), { fact: 'etcd-placement' }];
  return { ...stacked, checks: { ...stacked.checks, unknown } };
}

function elementsOf(topology: Topology): readonly TopologyElement[] {
  return elementCollections.flatMap((list): readonly TopologyElement[] => topology[list]);
}

/** The list with the ids of the replaced elements, so that their notes and waivers stay. */
function withInheritedIds(
  design: Topology,
  pairs: ReadonlyMap<string, string>,
  list: Topology,
): Topology {
  const used = new Set(elementsOf(design).map(({ id }) => id));
  const [ours, theirs] = [idSource(design), new Set(elementsOf(list).map(({ id }) => id))];
  const freeId = (id: string): string => {
    const next = ours(id.replace(/-\d{1,9}$/, ''));
    return theirs.has(next) ? freeId(id) : next;
  };
  const ids = new Map(
    Array.from(theirs, (id) => [id, pairs.get(id) ?? (used.has(id) ? freeId(id) : id)]),
  );
  const mapId = (id: string): string => ids.get(id) ?? id;
  const mapDomain = <Each extends Pick<Host, 'failureDomain'>>(each: Each): Each =>
    each.failureDomain === undefined ? each : { ...each, failureDomain: mapId(each.failureDomain) };
  return {
    ...list,
    failureDomains: list.failureDomains.map((each) => ({
      ...each,
      id: mapId(each.id),
      ...(each.parent !== undefined && { parent: mapId(each.parent) }),
    })),
    hosts: list.hosts.map((each) => ({ ...mapDomain(each), id: mapId(each.id) })),
    components: list.components.map((each) => ({
      ...each,
      id: mapId(each.id),
      host: mapId(each.host),
    })),
    etcdClusters: list.etcdClusters.map((each) => ({
      ...each,
      id: mapId(each.id),
      members: each.members.map((member) => ({ ...member, component: mapId(member.component) })),
    })),
    endpoints: list.endpoints.map((each) => ({
      ...each,
      id: mapId(each.id),
      ...(hasHolders(each) && { members: each.members.map(mapId) }),
      ...(hasDevices(each) && { devices: each.devices.map(mapDomain) }),
    })),
    links: list.links.map((each) => ({
      ...each,
      id: mapId(each.id),
      from: mapId(each.from),
      to: mapId(each.to),
    })),
    checks: {
      ...list.checks,
      unknown: listedUnknownFacts(list).map((each) => ({
        ...each,
        ...(each.element !== undefined && { element: mapId(each.element) }),
      })),
    },
  };
}

/**
 * The endpoints of `design` that suit the listed hosts. A VIP is kept only if the list has load
 * balancers. Endpoints such as kube-vip are dropped if the list adds the first load balancers.
 */
function reusableEndpoints(design: Topology, listed: Topology): readonly Endpoint[] {
  const [had, has] = [design, listed].map((each) => indexTopology(each).loadBalancers.length > 0);
  return design.endpoints.filter((each) =>
    each.kind === 'vip' ? has : had || !has || leadsToBalancers(each),
  );
}

/**
 * Removes the elements that are not in `kept`, the references to them, and the subnets of removed
 * zones.
 */
function keepOnlyElements(design: Topology, kept: ReadonlySet<string>): Topology {
  const { network, failureDomains } = design;
  const ids = elementsOf(design).flatMap(({ id }) => (kept.has(id) ? [] : id));
  const gone = failureDomains.filter(({ id, kind }) => kind !== 'region' && !kept.has(id));
  const hostSubnets = network.hostSubnets.filter(
    ({ failureDomain }) => !gone.some(({ id }) => id === failureDomain),
  );
  // Moves kept components to a kept host first, because removing a host also removes its
  // components.
  const [stays] = design.hosts.filter(({ id }) => kept.has(id));
  const components = design.components.map((each) =>
    kept.has(each.id) && !kept.has(each.host) ? { ...each, host: stays?.id ?? each.host } : each,
  );
  return withEdits({ ...design, components, network: { ...network, hostSubnets } }, (draft) =>
    draft.run({ type: 'remove', ids }),
  );
}

/**
 * Returns `eth0`, the default interface, to be marked as an example, unless a host already uses it.
 */
function newExampleInterface({ hosts }: Topology): readonly string[] {
  return hosts.some((each) => each.interface === exampleInterface) ? [] : [exampleInterface];
}

function nonExampleValues(listed: Topology): readonly string[] {
  return [
    ...listed.hosts.flatMap((host) => [...host.addresses, host.interface]),
    ...listed.endpoints.flatMap((each) => (hasAddress(each) ? each.address : [])),
  ].filter((value) => !isExample(listed, value));
}

/**
 * The Kubernetes version of the first listed master, as a patch for `cluster`. Empty if it has
 * none.
 */
function kubernetesVersionPatch(listed: Topology): { readonly kubernetesVersion?: string } {
  const version = indexTopology(listed).controlPlanes[0]?.version ?? '';
  return /^1\.\d{1,3}(?:\.\d{1,3})?$/.test(version) ? { kubernetesVersion: version } : {};
}

function mergeHost(host: Host, own: Host | undefined, design: Topology, listed: Topology): Host {
  const device = isExample(listed, host.interface)
    ? ((own ?? design.hosts.at(-1))?.interface ?? host.interface)
    : host.interface;
  return applyPatch(own ?? host, {
    name: host.name,
    addresses: host.addresses.length > 0 ? host.addresses : (own?.addresses ?? []),
    interface: device,
    failureDomain: host.failureDomain,
    ownMachine: host.ownMachine,
    faults: host.faults ?? own?.faults,
  }) as Host;
}

/**
 * Merges a listed component into `own`, the one it replaces. A new load balancer copies the
 * settings of an existing one, because a VIP must behave the same on every host.
 */
function mergeComponent(
  component: Component,
  own: Component | undefined,
  design: Topology,
  before: readonly Component[],
  namesSoftware: boolean,
): Component {
  if (component.kind !== 'load-balancer') return { ...own, ...component };
  const { id, host, name, port, software } = component;
  const peer = [...design.components, own].findLast((each) => each?.kind === 'load-balancer');
  const others = before.filter((each) => each.kind === 'load-balancer');
  if (peer === undefined)
    return {
      ...component,
      ...fallbackHealthCheck(design.cluster),
      priority: nextVrrpPriority(others),
    };
  const { faults: _, ...settings } = peer;
  return {
    ...(own === undefined ? { ...settings, priority: nextVrrpPriority([peer, ...others]) } : peer),
    ...(namesSoftware &&
      software !== peer.software && {
        ...softwareSettings(software),
        ...fallbackHealthCheck(design.cluster),
      }),
    id,
    host,
    name,
    // A non-default port wins: the list states it, or the load balancer shares a master's host.
    port: port === usual.apiServerPort ? peer.port : port,
  };
}

function mergeEndpoint(endpoint: Endpoint, own: Endpoint | undefined): Endpoint {
  if (own === undefined) return endpoint;
  return {
    ...own,
    // Takes the listed name, except “api-vip”, which is generated for a VIP without a name.
    ...(isEndpointName(endpoint.name) &&
      !/^api-vip(?:-\d)?$/.test(endpoint.name) && { name: endpoint.name }),
    ...(hasAddress(endpoint) && endpoint.address !== '' && { address: endpoint.address }),
    ...(hasHolders(endpoint) && { members: endpoint.members }),
    ...(hasDevices(endpoint) && endpoint.devices.length > 0 && { devices: endpoint.devices }),
  };
}

function withNewVipHolders(endpoint: Endpoint, design: Topology, listed: Topology): Endpoint {
  if (!hasHolders(endpoint)) return endpoint;
  const { loadBalancers, controlPlanes } = indexTopology(listed);
  const added = (endpoint.kind === 'vip' ? loadBalancers : controlPlanes).flatMap(({ id }) =>
    design.components.some((each) => each.id === id) ? [] : id,
  );
  return { ...endpoint, members: [...endpoint.members, ...added] };
}

function mergeChecks(design: Topology, listed: Topology, hasEndpoint: boolean): Topology['checks'] {
  const unknown = [
    ...(design.checks.unknown ?? []).filter(
      ({ fact }) => !layerFacts.some((each) => each === fact),
    ),
    ...listedUnknownFacts(listed).filter(
      ({ fact }) => layerFacts.includes(fact) && !(hasEndpoint && fact === 'load-balancers'),
    ),
    // Keeps the question about each new endpoint, because an address alone does not show its kind.
    ...listedUnknownFacts(listed).filter(
      ({ fact, element }) =>
        fact === 'invented' &&
        listed.endpoints.some(({ id }) => id === element) &&
        !design.endpoints.some(({ id }) => id === element),
    ),
  ];
  const leftOut = [...(design.checks.leftOut ?? []), ...(listed.checks.leftOut ?? [])];
  return applyPatch(design.checks, {
    unknown: unknown.length > 0 ? unknown : undefined,
    leftOut: leftOut.length > 0 ? leftOut : undefined,
  }) as Topology['checks'];
}

/**
 * Removes the subnets that no longer have hosts, and clears the address of a VIP whose hosts have
 * all left its subnet.
 */
function withoutOldAddresses(before: Topology, after: Topology): Topology {
  const hasHostIn = (cidr: string, hosts: readonly Host[]): boolean =>
    hosts.some(({ addresses }) => addresses.some((address) => cidrContains(cidr, address)));
  return withEdits(after, (draft) => {
    const { index } = draft;
    for (const vip of virtualIps(index)) {
      const isStranded = before.network.hostSubnets.some(
        ({ cidr }) => cidrContains(cidr, vip.address) && !hasHostIn(cidr, vipHostsOf(index, vip)),
      );
      if (isStranded) draft.patch('endpoints', vip.id, { address: '' });
    }
    const hostSubnets = after.network.hostSubnets.filter(
      ({ cidr }) => hasHostIn(cidr, after.hosts) || !hasHostIn(cidr, before.hosts),
    );
    draft.run({ type: 'update-settings', part: 'network', patch: { hostSubnets } });
    const { endpoint } = after.cluster;
    if (
      usedAddresses(indexTopology(before)).has(endpoint) &&
      !usedAddresses(draft.index).has(endpoint)
    )
      draft.run({ type: 'update-settings', part: 'cluster', patch: { endpoint: '' } });
  });
}
