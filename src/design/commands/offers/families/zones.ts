import { domainsOfKind, groupByDomain } from '../../../graph/domains.ts';
import type { TopologyIndex } from '../../../graph/topology-index.ts';
import { localizedTexts, message } from '../../../model/message.ts';
import { addZoneCopies, spreadOverZones } from '../../layers/zones.ts';
import type { Offer } from '../offer.ts';

const texts = localizedTexts({
  like: 'Add {count} {count|zone|zones} like {zone}',
  spread: 'Spread over {count} zones',
});

const mostVoters = 5;

/** Copies a zone with everything in it, or spreads all hosts over at least three zones. */
export function* zoneLayoutOffers(index: TopologyIndex): Iterable<Offer> {
  const zones = domainsOfKind(index, 'zone');
  const voters = index.etcdMembers.filter((member) => !index.learners.has(member.id));
  const { groups } = groupByDomain(index, voters, 'zone');
  // Do not offer spreading with a single load balancer, because all zones would depend on its zone.
  const canSpread = index.controlPlanes.length >= 3 && index.loadBalancers.length !== 1;
  for (const { id, name } of zones) {
    const own = groups.find(({ domain }) => domain.id === id)?.members.length ?? 0;
    // Add two copies of the zone if one copy would make the odd number of voters even.
    const count = own % 2 === 1 && voters.length % 2 === 1 ? 2 : 1;
    if (own > 0 && voters.length + count * own > mostVoters) continue;
    yield {
      id: `zone-like:${id}`,
      label: message(texts.like, { count, zone: name }),
      layer: { change: 'zone-like', of: [id] },
      onRequest: true,
      edit: (draft) => addZoneCopies(draft, id, count),
    };
  }
  if (!canSpread) return;
  const count = Math.max(3, zones.length);
  yield {
    id: 'spread',
    label: message(texts.spread, { count }),
    layer: { change: 'spread', of: ['masters', ...zones.map(({ id }) => id)] },
    onRequest: true,
    edit: (draft) => spreadOverZones(draft, count),
  };
}
