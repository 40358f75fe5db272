import { withDeviceCards } from '../../graph/device-cards.ts';
import { hostsBelow } from '../../graph/topology-index.ts';
import type { FailureDomain, Host } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { relocateHost } from './relocate.ts';

/**
 * Moves hosts out of a location, such as a rack, until each layer is spread evenly over it and its
 * siblings. Adds siblings until there are three locations.
 */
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
    const layerHostsIn = (place: string): Host[] =>
      hostsBelow(index, place).filter((host) =>
        index.componentsOnHost.get(host.id)?.some((each) => each.kind === layer),
      );
    const counts = new Map(places.map((place) => [place, layerHostsIn(place).length]));
    const staying = layerHostsIn(id);
    for (let host = staying.pop(); host !== undefined; host = staying.pop()) {
      const [place = id, count = 0] = [...counts].toSorted((a, b) => a[1] - b[1])[0] ?? [];
      if (count >= staying.length) break;
      counts.set(place, count + 1);
      relocateHost(draft, host.id, place);
    }
  }
}
