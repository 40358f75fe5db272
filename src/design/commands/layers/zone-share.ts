import { withDeviceCards } from '../../graph/device-cards.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import { hasNoRealAddress } from '../../model/examples.ts';
import { groupBy } from '../../model/group-by.ts';
import type { FailureDomain, Host } from '../../model/topology.ts';

/**
 * The hosts that a new zone takes. The first zone takes all that are next to it. Each further one
 * takes its share of each row from the fullest zones, so that as few hosts as possible move.
 * A host with a real address stays, because its subnet may not exist in the new zone.
 *
 * @param isLoose whether a host may leave the zone that it is in
 */
export function shareOfZone(
  stored: TopologyIndex,
  zone: FailureDomain,
  isLoose: (host: Host) => boolean,
): readonly Host[] {
  const index = withDeviceCards(stored);
  const { hosts, failureDomains } = index.topology;
  const isSketched = (host: Host): boolean => hasNoRealAddress(index.topology, host);
  const others = failureDomains.filter(({ id, kind }) => kind === 'zone' && id !== zone.id);
  if (others.length === 0) {
    return hosts.filter((host) => host.failureDomain === zone.parent && isSketched(host));
  }
  const rowOf = ({ id }: Host): string =>
    (index.componentsOnHost.get(id) ?? [])
      .map(({ kind }) => kind)
      .toSorted()
      .join(' ');
  const taken = new Set<Host>();
  for (const row of groupBy(hosts, rowOf).values()) {
    for (let count = 0; ; count += 1) {
      const [next] = others
        .map(({ id }) => row.filter((host) => host.failureDomain === id && !taken.has(host)))
        .filter((there) => there.length > count + 1)
        .toSorted((a, b) => b.length - a.length)
        // The first host stays if it can, so that zone-a keeps master-1 and zone-b gets master-2.
        .flatMap((there) => [...there.slice(1), ...there.slice(0, 1)])
        .filter((host) => isLoose(host) && isSketched(host));
      if (next === undefined) break;
      taken.add(next);
    }
  }
  return hosts.filter((host) => taken.has(host));
}
