import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { indexWithoutExamples } from './shown-addresses.ts';

it('omits the example addresses of hosts and of the VIP, and keeps the others', () => {
  const design = topology()
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ checks }) => void (checks.examples = ['10.0.0.11', '10.0.0.100']));
  const { hosts, endpoints } = indexWithoutExamples(indexTopology(design.build())).topology;
  expect(hosts.map(({ addresses }) => addresses)).toEqual([[], ['10.0.0.12']]);
  expect(endpoints).toMatchObject([{ address: '' }]);
});
