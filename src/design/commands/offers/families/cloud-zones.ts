import type { TopologyIndex } from '../../../graph/topology-index.ts';
import { message, type Localized } from '../../../model/message.ts';
import type { Offer } from '../offer.ts';

const text: Localized = { en: 'Extend {name} to every zone' };

/** Extends a cloud load balancer from some zones to all zones of its region. */
export function* allZonesOffers(index: TopologyIndex): Iterable<Offer> {
  for (const endpoint of index.topology.endpoints) {
    if (endpoint.kind !== 'cloud-lb' || endpoint.zones.length === 0) continue;
    yield {
      id: `cloud-zones:${endpoint.id}`,
      label: message(text, { name: endpoint.name }),
      edit: (draft) => draft.patch('endpoints', endpoint.id, { zones: [] }),
    };
  }
}
