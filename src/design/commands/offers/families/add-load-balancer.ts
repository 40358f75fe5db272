import { vipEndpoints } from '../../../graph/load-balancing.ts';
import { vipMembers, type TopologyIndex } from '../../../graph/topology-index.ts';
import { localizedTexts, message } from '../../../model/message.ts';
import { growLayer } from '../../layers/grow.ts';
import type { Offer } from '../offer.ts';
import { placeName, newHostLocationCandidates } from '../places-to-try.ts';

const texts = localizedTexts({
  anywhere: 'Add a load balancer',
  inPlace: 'Add a load balancer in {place}',
  toVip: 'Add a load balancer to {vip}',
  toVipInPlace: 'Add a load balancer to {vip}, in {place}',
});

/** Adds a load balancer on its own host, for each VIP or for the existing endpoint. */
export function* extraBalancerOffers(index: TopologyIndex): Iterable<Offer> {
  const vips = vipEndpoints(index);
  for (const vip of vips.length > 1 ? vips : [undefined]) {
    const peers = vip === undefined ? index.loadBalancers : vipMembers(index, vip);
    for (const place of peers.length === 0
      ? []
      : newHostLocationCandidates(index, index.loadBalancers)) {
      const choice = `add-load-balancer:${vip?.id ?? ''}`;
      const text =
        vip === undefined
          ? texts[place === undefined ? 'anywhere' : 'inPlace']
          : texts[place === undefined ? 'toVip' : 'toVipInPlace'];
      yield {
        id: `${choice}:${place ?? ''}`,
        choice,
        label: message(text, { vip: vip?.name ?? '', place: placeName(index, place) }),
        edit: (draft) => growLayer(draft, 'load-balancer', { peers, place }),
      };
    }
  }
}
