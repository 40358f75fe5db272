/**
 * Tells what is only unreachable after a failure from what is down. For the API, both are lost: see
 * `lost-with.ts`.
 */
import type { FailureDomain } from '../model/topology.ts';
import { domainsNeededBy } from './lost-with.ts';
import { domainChain, domainOfKind, type TopologyIndex } from './topology-index.ts';

/**
 * For a location, host or component that still runs after the loss of `failed`, but has no link to
 * the rest, returns the zone whose only uplink ends in what has failed.
 */
export function cutOffZoneOf(
  index: TopologyIndex,
  failed: ReadonlySet<string>,
  id: string,
): FailureDomain | undefined {
  const host = index.hosts.get(index.components.get(id)?.host ?? id);
  if (failed.has(id) || failed.has(host?.id ?? '')) return undefined;
  const zone = zoneAtBrokenUplink(index, failed, host ? host.failureDomain : id);
  if (zone === undefined || host?.storage === undefined) return zone;
  // A host stops if its array has failed, or is on the other side of the broken uplink.
  const isPlaced = domainOfKind(index, { failureDomain: host.storage }, 'zone') !== undefined;
  const hasDisks = isPlaced
    ? zoneAtBrokenUplink(index, failed, host.storage) === zone
    : [...domainsNeededBy(index, host.storage)].every((each) => !failed.has(each.id));
  return hasDisks ? zone : undefined;
}

function zoneAtBrokenUplink(
  index: TopologyIndex,
  failed: ReadonlySet<string>,
  place: string | undefined,
): FailureDomain | undefined {
  const isDown = (id: string | undefined): boolean =>
    domainChain(index, id).some((each) => failed.has(each.id));
  if (isDown(place)) return undefined;
  const passed = new Set<FailureDomain>();
  let zone = domainOfKind(index, { failureDomain: place }, 'zone');
  for (; zone !== undefined && !passed.has(zone); zone = index.domains.get(zone.through ?? '')) {
    if (isDown(zone.through)) return zone;
    passed.add(zone);
  }
  return undefined;
}

/** The zones that run after the loss of `failed`, but are unreachable. */
export function cutOffZones(index: TopologyIndex, failed: ReadonlySet<string>): FailureDomain[] {
  return index.topology.failureDomains.filter(
    ({ id, through }) => through !== undefined && cutOffZoneOf(index, failed, id) !== undefined,
  );
}
