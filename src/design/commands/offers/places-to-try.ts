import { enclosingDomainKinds, domainsForHosts } from '../layers/places.ts';
import { domainChain, type TopologyIndex } from '../../graph/topology-index.ts';
import type { Component, FailureDomain, FailureDomainKind, Host } from '../../model/topology.ts';

/** Maximum number of locations to try for one host. */
const mostPlaces = 12;

/**
 * Returns the locations to which a host could move, emptiest first. They are nested like its
 * current one: a host in a rack moves only to racks. Of equivalent locations, only one is returned.
 */
export function moveLocationCandidates(index: TopologyIndex, host: Host): readonly string[] {
  if (host.failureDomain === undefined) return [];
  return distinctLocations(
    index,
    enclosingDomainKinds(index, host.failureDomain),
    host.failureDomain,
  );
}

/**
 * Returns the locations for a new host that joins `peers`. If there are none, returns only
 * `undefined`, which means the open canvas.
 */
export function newHostLocationCandidates(
  index: TopologyIndex,
  peers: readonly Component[],
): readonly (string | undefined)[] {
  const around = peers.map(({ host }) =>
    enclosingDomainKinds(index, index.hosts.get(host)?.failureDomain),
  );
  const [first = new Set<FailureDomainKind>(['zone'])] = around;
  const shared = [...first].filter((kind) => around.every((kinds) => kinds.has(kind)));
  const places = distinctLocations(index, new Set(shared));
  return places.length > 0 ? places : [undefined];
}

/** The name of a location for a label. Empty for the open canvas. */
export function placeName(index: TopologyIndex, place: string | undefined): string {
  return place === undefined ? '' : (index.domains.get(place)?.name ?? '');
}

function distinctLocations(
  index: TopologyIndex,
  kinds: ReadonlySet<FailureDomainKind>,
  except?: string,
): readonly string[] {
  const held = componentKeysByDomain(index);
  const seen = new Set<string>();
  return domainsForHosts(index, kinds)
    .filter(({ id }) => id !== except)
    .map(({ id }) => ({ id, ...locationKeyAndLoad(index, held, id) }))
    .filter(({ key }) => !seen.has(key) && seen.add(key))
    .toSorted((a, b) => a.count - b.count)
    .slice(0, mostPlaces)
    .map(({ id }) => id);
}

/**
 * Returns the components that the API needs in each domain, at any depth. Each is described by its
 * {@link equivalenceKey} text.
 */
function componentKeysByDomain(
  index: TopologyIndex,
): ReadonlyMap<FailureDomain, readonly string[]> {
  const held = new Map<FailureDomain, string[]>();
  for (const component of index.topology.components) {
    if (component.kind === 'worker') continue;
    for (const domain of domainChain(index, index.hosts.get(component.host)?.failureDomain)) {
      const line = equivalenceKey(index, component);
      const lines = held.get(domain);
      if (lines === undefined) held.set(domain, [line]);
      else lines.push(line);
    }
  }
  for (const lines of held.values()) lines.sort();
  return held;
}

function locationKeyAndLoad(
  index: TopologyIndex,
  held: ReadonlyMap<FailureDomain, readonly string[]>,
  place: string,
): { key: string; count: number } {
  const chain = domainChain(index, place);
  const key = chain.map((domain) => [
    domain.kind,
    domain.availability ?? '',
    ...(held.get(domain) ?? []),
  ]);
  const counts = chain.map((domain) => (held.get(domain) ?? []).length);
  // Outer domains have the highest weight: first the emptiest zone, then its emptiest rack.
  const count = counts.reduceRight((sum, each) => sum * 1000 + each, 0);
  return { key: JSON.stringify(key), count };
}

/**
 * Describes a component without its location: kind, role, number of links, availability. Equivalent
 * components have equal texts.
 */
export function equivalenceKey(index: TopologyIndex, component: Component): string {
  const { id, kind, availability = '' } = component;
  const role =
    component.kind === 'load-balancer'
      ? [component.software, component.healthCheck, index.vipsOf.get(id)?.map((vip) => vip.id)]
      : [index.clusterOfMember.get(id)?.id, index.learners.has(id)];
  const links = [index.linksFrom.get(id)?.length ?? 0, index.linksTo.get(id)?.length ?? 0];
  return JSON.stringify([kind, availability, role, links]);
}
