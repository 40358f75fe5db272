import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { addressesForNewHost } from './next-address.ts';

it.each([
  ['on-premises', ['10.0.0.13']],
  ['aws', []],
] as const)(
  'continues the subnet of two zones in a third one, in %s, with %j',
  (environment, addresses) => {
    const design = topology()
      .cluster({ environment })
      .zones(3)
      .host('a', 'zone-a')
      .host('b', 'zone-b')
      .build();
    expect(addressesForNewHost(indexTopology(design), 'worker', 'zone-c')).toEqual(addresses);
  },
);
