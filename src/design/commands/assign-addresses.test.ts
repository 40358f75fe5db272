import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cidrContains, isNetworkOrBroadcast } from '../model/ip.ts';
import type { Topology } from '../model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from './apply.ts';
import { planAddresses, planLocalAddresses } from './assign-addresses.ts';

function design(): Topology {
  return topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.1.12').build();
}
const all = (of: Topology): Set<string> => new Set(of.hosts.map(({ id }) => id));

function assigned(of: Topology, cidr: string, replace: boolean): Topology {
  const plan = planAddresses(of, all(of), cidr, replace);
  if (!plan.ok) throw new Error(plan.problem.text.en);
  const result = applyCommand(of, plan.command);
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

describe('planAddresses', () => {
  it('assigns free addresses in order', () => {
    const after = assigned(design(), '10.0.1.0/24', true);
    expect(after.hosts.map(({ addresses }) => addresses)).toEqual(
      [10, 11, 13, 14, 15].map((n) => [`10.0.1.${n}`]),
    );
  });

  it('avoids the first ones, used by routers, if there are others', () => {
    const after = assigned(design(), '10.9.0.0/29', true);
    expect(after.hosts.map(({ addresses }) => addresses)).toEqual(
      [2, 3, 4, 5, 6].map((n) => [`10.9.0.${n}`]),
    );
  });

  it('starts at the given address and continues from the beginning at the end', () => {
    const after = assigned(design(), '10.0.1.252/24', true);
    expect(after.hosts.map(({ addresses }) => addresses)).toEqual(
      [252, 253, 254, 1, 2].map((n) => [`10.0.1.${n}`]),
    );
  });

  it('keeps existing addresses, unless they should be replaced', () => {
    const of = design();
    const plan = planAddresses(of, all(of), '10.0.1.0/24', false);
    expect(plan.ok && plan.hosts.map(({ after }) => after)).toEqual(of.hosts.map(() => undefined));
    expect(assigned(of, '10.0.1.0/24', false)).toBe(of);
  });

  it('adds an address of the other family after the existing one', () => {
    const after = assigned(design(), 'fd00:1::/64', false);
    expect(after.hosts[0]?.addresses).toEqual(['10.0.0.11', 'fd00:1::a']);
  });

  it('moves a VIP to the new network of its hosts', () => {
    const of = design();
    expect(assigned(of, '10.20.0.0/16', true).endpoints).toMatchObject([
      { address: '10.20.0.15', prefixLength: 16 },
    ]);
    expect(assigned(of, '10.0.0.0/16', true).endpoints).toEqual(of.endpoints);
    expect(assigned(of, 'fd00:1::/64', true).endpoints).toEqual(of.endpoints);
    const masters = new Set(of.hosts.slice(0, 3).map(({ id }) => id));
    expect(planAddresses(of, masters, '10.20.0.0/16', true)).toMatchObject({ endpoints: [] });
    // A VIP without an address gets its first one together with its hosts.
    const bare = topology().zones(3).stacked(3).loadBalancers(2).vip('').build();
    expect(assigned(bare, '10.20.0.0/16', true).endpoints).toMatchObject([
      { address: '10.20.0.15' },
    ]);
  });

  it('reports an invalid network, and the number of free addresses', () => {
    const of = design();
    for (const text of ['', '10.0.0.0', '10.0.0.0/33', 'fd00::/129', '<b>']) {
      expect(planAddresses(of, all(of), text, true)).toMatchObject({ ok: false });
    }
    expect(planAddresses(of, all(of), '192.168.0.0/30', true)).toMatchObject({
      problem: { data: { count: 2, wanted: 5 } },
    });
  });

  it('skips DHCP ranges', () => {
    const of = design();
    of.network.dhcpRanges.push('10.0.1.1-10.0.1.99');
    expect(assigned(of, '10.0.1.0/24', true).hosts[0]?.addresses).toEqual(['10.0.1.100']);
  });

  it('gives each host a separate address in the network', () => {
    const network = fc.oneof(
      fc
        .tuple(fc.nat(255), fc.integer({ min: 8, max: 28 }))
        .map(([n, size]) => `10.${n}.0.0/${size}`),
      fc.integer({ min: 48, max: 120 }).map((size) => `fd00::/${size}`),
    );
    fc.assert(
      fc.property(network, (cidr) => {
        const of = design();
        const family = cidr.includes(':') ? ':' : '.';
        const given = assigned(of, cidr, true).hosts.map(
          ({ addresses }) => addresses.find((address) => address.includes(family)) ?? '',
        );
        expect(new Set(given).size).toBe(of.hosts.length);
        for (const address of given) {
          expect(cidrContains(cidr, address)).toBe(true);
          expect(isNetworkOrBroadcast(cidr, address)).toBe(false);
        }
      }),
    );
  });
});

it('gives each host an address in the subnet of its zone', () => {
  const hostSubnets = [
    { cidr: '10.1.0.0/24', failureDomain: 'zone-a', stretched: false },
    { cidr: '10.9.0.0/24', stretched: false },
    { cidr: '10.2.0.0/24', failureDomain: 'zone-b', stretched: false },
  ];
  const zoned = { ...design(), network: { ...design().network, hostSubnets } };
  const plan = planLocalAddresses(zoned, all(zoned), true);
  const result = plan.ok ? applyCommand(zoned, plan.command) : undefined;
  expect(result?.ok && result.topology.hosts.flatMap(({ addresses }) => addresses)).toEqual([
    '10.1.0.10',
    '10.2.0.10',
    '10.9.0.10',
    '10.1.0.11',
    '10.2.0.11',
  ]);
});
