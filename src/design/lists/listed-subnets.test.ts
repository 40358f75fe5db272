import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { withListedSubnets } from './listed-subnets.ts';

it('does not take a listed subnet as stretched across zones', () => {
  const design = topology().zones(3).stacked(3).build();
  expect(withListedSubnets(design, ['10.0.0.0/8']).network.hostSubnets).toEqual([
    { cidr: '10.0.0.0/8', stretched: false },
  ]);
});
