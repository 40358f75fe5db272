import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { indexWithoutPlaceholders } from './shown-addresses.ts';
import { markPlaceholders } from '../testing/designs/placeholders.ts';

it('omits the example addresses of hosts and of the VIP, and keeps the others', () => {
  const design = topology()
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => markPlaceholders(design, ['10.0.0.11', '10.0.0.100']));
  const { hosts, endpoints } = indexWithoutPlaceholders(indexTopology(design.build())).topology;
  expect(hosts.map(({ addresses }) => addresses)).toEqual([[], ['10.0.0.12']]);
  expect(endpoints).toMatchObject([{ address: '' }]);
});
