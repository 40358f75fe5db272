import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { designTable } from './design-table.ts';

function captionsOf(network: Partial<Topology['network']>, addresses = true) {
  const design = topology()
    .zones(3)
    .stacked(3)
    .with((each) => {
      each.hosts[2]!.addresses = ['10.9.0.5'];
      Object.assign(each.network, network);
    });
  const table = designTable(indexTopology(design.build()), { language: 'en', addresses });
  return table.columns.map(({ subnets }) => subnets);
}

it('shows a subnet without a location under each zone with a host in it', () => {
  const hostSubnets = [
    { cidr: '10.0.0.0/24', stretched: true },
    { cidr: '10.9.0.0/28', stretched: false, placeholders: ['10.9.0.0/28'] },
  ];
  expect(captionsOf({ hostSubnets })).toEqual([['10.0.0.0/24'], ['10.0.0.0/24'], []]);
  expect(captionsOf({ hostSubnets }, false).flat()).toEqual([]);
});

it('shows each round trip once, unless none is above 1 ms', () => {
  const withLongest = (milliseconds: number) => ({
    roundTripTimes: [
      { from: 'zone-a', to: 'zone-b', milliseconds: 0.5 },
      { from: 'zone-b', to: 'zone-c', milliseconds: 1 },
      { from: 'zone-c', to: 'zone-b', milliseconds },
    ],
  });
  expect(captionsOf(withLongest(8))).toEqual([
    ['0.5 ms RTT to zone-b'],
    ['8 ms RTT to zone-c'],
    [],
  ]);
  expect(captionsOf(withLongest(1)).flat()).toEqual([]);
});
