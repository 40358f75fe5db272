import * as fc from 'fast-check';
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

it('finds the same addresses in a growing set as in a fresh one', async () => {
  const design = topology().stacked(1).build();
  const address = fc.nat(40).map((last) => `10.9.0.${last}`);
  await fc.assert(
    fc.property(fc.array(address), fc.array(address, { minLength: 10 }), (used, starts) => {
      const taken = new Set(used);
      for (const from of starts) {
        const found = nextAddressOrFirst(design, '10.9.0.0/27', from, taken);
        expect(found).toBe(nextAddressOrFirst(design, '10.9.0.0/27', from, new Set(taken)));
        if (found !== undefined) taken.add(found);
      }
    }),
  );
});
