import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { clientAddressOf } from '../../graph/endpoint-target.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import type { Topology } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { switchLoadBalancing } from './front.ts';

it.each<[string, (design: Topology) => unknown]>([
  ['nothing', () => {}],
  ['vipObstacleOf', ({ cluster }) => (cluster.environment = 'aws')],
  ['mayHaveUnlistedVip', ({ checks }) => (checks.unknown = [{ fact: 'load-balancers' }])],
  [
    'hasOtherRole',
    ({ components }) => components.push({ id: 'w', kind: 'worker', name: 'w', host: 'host-lb1' }),
  ],
])('makes the address of a load balancer the VIP, unless %s stops it', (guard, change) => {
  const design = topology().cluster({ endpoint: '' }).stacked(3).loadBalancers(2).with(change);
  const before = indexTopology(design.build());
  const draft = new DesignDraft(before);
  switchLoadBalancing(draft, 'pair');
  expect(clientAddressOf(draft.index) === clientAddressOf(before)).toBe(guard === 'nothing');
});
