import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import type { VipEndpoint } from '../model/topology.ts';
import { indexTopology } from './topology-index.ts';
import { vipHostsOutsideSubnet } from './vip-subnets.ts';

/** The holders outside the VIP's subnet, if both zones share a segment and lb-2 is in 10.0.1.0/24. */
function straysOnOneSegment(...subnets: string[]): string[] {
  const design = topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  for (const zone of design.failureDomains) zone.segment = 'net-1';
  design.network.hostSubnets = subnets.map((cidr) => ({ cidr, stretched: false }));
  design.hosts.find(({ name }) => name === 'lb-2')!.addresses = ['10.0.1.12'];
  const strays = vipHostsOutsideSubnet(indexTopology(design), design.endpoints[0] as VipEndpoint);
  return strays.map(({ host }) => host.name);
}

it('finds a holder outside the VIP’s subnet, although it is on the same segment', () => {
  expect(straysOnOneSegment('10.0.0.0/23')).toEqual([]);
  expect(straysOnOneSegment()).toEqual(['lb-2']);
  expect(straysOnOneSegment('10.0.0.0/24', '10.0.1.0/24')).toEqual(['lb-2']);
});

it('compares an IPv6 VIP with the IPv6 address of a dual-stack holder', () => {
  const design = topology().stacked(3).loadBalancers(2).vip('fd00:1::100').build();
  design.hosts.find(({ name }) => name === 'lb-1')!.addresses.push('fd00:1::11');
  design.hosts.find(({ name }) => name === 'lb-2')!.addresses.push('fd00:2::12');
  const strays = vipHostsOutsideSubnet(indexTopology(design), design.endpoints[0] as VipEndpoint);
  expect(strays.map(({ host }) => host.name)).toEqual(['lb-2']);
});
