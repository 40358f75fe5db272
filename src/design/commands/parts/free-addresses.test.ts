import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { nextAddressOrFirst } from './free-addresses.ts';

it('finds the address after a DHCP range with more addresses than can be tried', () => {
  const design = topology().stacked(1).build();
  design.hosts[0]!.addresses = ['fd00::1'];
  design.network.dhcpRanges = ['fd00::2-fd00::ff:ffff'];
  expect(nextAddressOrFirst(design, 'fd00::/64', 'fd00::1', new Set(['fd00::1']))).toBe(
    'fd00::100:0',
  );
});
