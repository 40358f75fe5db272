import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { commandsForOfferId, listOffers, remedyId } from './offers.ts';
import { judge } from '../../verdict/judge/judge.ts';

const offerIdsFor = (zones: number): string[] =>
  listOffers(
    indexTopology(topology().zones(zones).stacked(3).cloudLoadBalancer('other').build()),
  ).map(({ id }) => id);

it('lists the recommended step first, if the design needs one', () => {
  expect(offerIdsFor(2)[0]).toBe(remedyId);
  expect(offerIdsFor(3)).not.toContain(remedyId);
});

it.each([
  [['lb/vip-l2-stretch']],
  [['subnet:vip:yes']],
  [['movable-address:yes', 'subnet:vip:yes']],
  [['subnet:vip:yes', 'movable-address:yes']],
])('takes the answers %j about a VIP across zones', (ids) => {
  const start = topology()
    .cluster({ environment: 'other' })
    .zones(3)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .build();
  const answered = ids.reduce(
    (design, id) =>
      runCommands(design, ...commandsForOfferId(indexTopology(design), id, undefined)!.commands),
    start,
  );
  expect(judge(indexTopology(answered)).state).toBe('survives');
});
