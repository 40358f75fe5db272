import { Draft } from '../../diagnostics/support/draft.ts';
import { addLoadBalancer as addOne } from '../../diagnostics/support/grow.ts';
import { vipEndpoints } from '../../diagnostics/support/load-balancing.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { fromDraft, type Candidate } from '../candidate.ts';
import { placeName, placesForNew } from '../places.ts';

const texts = localizedTexts({
  anywhere: 'Add a load balancer',
  inPlace: 'Add a load balancer in {place}',
  toVip: 'Add a load balancer to {vip}',
  toVipInPlace: 'Add a load balancer to {vip}, in {place}',
});

/** Adds a load balancer on its own host, for each VIP or for the existing endpoint. */
export function* addLoadBalancer(index: TopologyIndex): Iterable<Candidate> {
  if (index.loadBalancers.length === 0) return;
  const vips = vipEndpoints(index);
  for (const vip of vips.length > 1 ? vips : [undefined]) {
    for (const place of placesForNew(index, index.loadBalancers)) {
      const draft = new Draft(index);
      const added = addOne(draft, place);
      if (vip !== undefined) draft.run({ type: 'connect', from: added, to: vip.id });
      const choice = `add-load-balancer:${vip?.id ?? ''}`;
      const text =
        vip === undefined
          ? texts[place === undefined ? 'anywhere' : 'inPlace']
          : texts[place === undefined ? 'toVip' : 'toVipInPlace'];
      const data = { vip: vip?.name ?? '', place: placeName(index, place) };
      yield* fromDraft(draft, `${choice}:${place ?? ''}`, choice, text, data);
    }
  }
}
