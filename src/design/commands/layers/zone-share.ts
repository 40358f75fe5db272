import { withDeviceCards } from '../../graph/device-cards.ts';
import { hostsBelow, type TopologyIndex } from '../../graph/topology-index.ts';
import { hasNoRealAddress } from '../../model/examples.ts';
import { groupBy } from '../../model/group-by.ts';
import type { FailureDomain, Host } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { relocateHost } from './relocate.ts';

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
  const taken = new Set<Host>();
  for (const row of groupBy(hosts, (host) => rowOf(index, host)).values()) {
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

/** Spreads each layer of a rack or another location over it and its neighbours, at least three. */
export function spreadFrom(draft: DesignDraft, { id, kind, parent }: FailureDomain): void {
  const places = draft.index.topology.failureDomains
    .filter((each) => each.kind === kind && each.parent === parent && each.id !== id)
    .map((each) => each.id);
  while (places.length < 2) {
    places.push(
      draft.create({ type: 'add-failure-domain', kind, ...(parent !== undefined && { parent }) }),
    );
  }
  for (const layer of ['etcd', 'control-plane', 'load-balancer'] as const) {
    const index = withDeviceCards(draft.index);
    const within = (place: string): Host[] =>
      hostsBelow(index, place).filter((host) =>
        index.componentsOnHost.get(host.id)?.some((each) => each.kind === layer),
      );
    const counts = new Map(places.map((place) => [place, within(place).length]));
    const staying = within(id);
    for (let host = staying.pop(); host !== undefined; host = staying.pop()) {
      const [place = id, count = 0] = [...counts].toSorted((a, b) => a[1] - b[1])[0] ?? [];
      if (count >= staying.length) break;
      counts.set(place, count + 1);
      relocateHost(draft, host.id, place);
    }
  }
}

/** Hosts that run the same programs are in one row. */
function rowOf({ componentsOnHost }: TopologyIndex, { id }: Host): string {
  return (componentsOnHost.get(id) ?? [])
    .map(({ kind }) => kind)
    .toSorted()
    .join(' ');
}
