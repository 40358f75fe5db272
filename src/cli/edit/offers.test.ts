import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { listOffers, remedyId } from './offers.ts';

const offerIdsFor = (zones: number): string[] =>
  listOffers(
    indexTopology(topology().zones(zones).stacked(3).cloudLoadBalancer('other').build()),
  ).map(({ id }) => id);

it('lists the recommended step first, if the design needs one', () => {
  expect(offerIdsFor(2)[0]).toBe(remedyId);
  expect(offerIdsFor(3)).not.toContain(remedyId);
});
