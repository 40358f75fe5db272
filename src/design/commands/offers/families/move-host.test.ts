import { describe, expect, it } from 'vitest';
import { applyEachOffer, countPerDomain } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { hostMoveOffers } from './move-host.ts';

const offerIds = (design: ReturnType<typeof topology>): string[] =>
  applyEachOffer(hostMoveOffers, design.build()).map(({ id }) => id);

describe('moving a host', () => {
  it('offers one host per kind and location, and one of several equal zones', () => {
    const design = topology()
      .zones(3)
      .loadBalancers(2, { in: ['zone-a'] })
      .vip('');
    expect(offerIds(design)).toEqual(['move-host:host-lb1:zone-b']);
  });

  it('tries the emptier zone first and leaves workers alone', () => {
    const design = topology()
      .zones(3)
      .stacked(3, { in: ['zone-a', 'zone-a', 'zone-b'] })
      .workers(2);
    expect(offerIds(design)).toEqual([
      'move-host:host-m1:zone-c',
      'move-host:host-m1:zone-b',
      'move-host:host-m3:zone-c',
      'move-host:host-m3:zone-a',
    ]);
  });

  it('never moves a host from its rack to a zone without racks', () => {
    const design = topology()
      .zones(2)
      .domain('rack', 'rack-a', 'zone-a')
      .domain('rack', 'rack-b', 'zone-b')
      .domain('zone', 'zone-c')
      .loadBalancers(2, { in: ['rack-a'] });
    expect(offerIds(design)).toEqual(['move-host:host-lb1:rack-b']);
  });

  it('distinguishes components with different settings', () => {
    const design = topology()
      .zones(2)
      .loadBalancers(1, { in: ['zone-a'] })
      .loadBalancers(1, { in: ['zone-a'], software: 'nginx' });
    const made = applyEachOffer(hostMoveOffers, design.build());
    expect(made.map(({ label }) => label)).toEqual([
      'Move host lb-1 to zone-b',
      'Move host lb-2 to zone-b',
    ]);
    expect(countPerDomain(made[1]!.after, 'load-balancer')).toEqual({ 'zone-a': 1, 'zone-b': 1 });
  });

  it.each([
    ['leaves the address in a routed zone', 1, []],
    ['keeps the address in a shared subnet', 0, ['10.40.0.11']],
  ])('%s', (_, step, addresses) => {
    const design = topology()
      .zones(3)
      .stacked(3)
      .with(({ hosts }) => {
        for (const [at, host] of hosts.entries())
          host.addresses = [`10.40.${at * step}.${11 + at}`];
      });
    const [first] = applyEachOffer(hostMoveOffers, design.build());
    expect(first!.after.hosts.get('host-m1')!.addresses).toEqual(addresses);
  });

  it('ignores hosts outside of all domains', () => {
    expect(offerIds(topology().stacked(3))).toEqual([]);
  });
});
