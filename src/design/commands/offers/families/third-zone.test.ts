import { describe, expect, it } from 'vitest';
import { applyEachOffer, countPerDomain } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { thirdZoneOffers } from './third-zone.ts';

const etcdCountByZone = (made: { after: Parameters<typeof countPerDomain>[0] }) =>
  countPerDomain(made.after, 'etcd');

describe('a third zone', () => {
  it('gets one voter of each cluster that is in two zones', () => {
    const odd = applyEachOffer(thirdZoneOffers, topology().zones(2).stacked(3).build());
    expect(odd[0]?.label).toBe('Place an etcd member of etcd in a third zone, zone-c');
    expect(Object.values(etcdCountByZone(odd[0]!)).toSorted()).toEqual([1, 1, 1]);
    const even = applyEachOffer(thirdZoneOffers, topology().zones(2).externalEtcd(4).build());
    expect(Object.values(etcdCountByZone(even[0]!)).toSorted()).toEqual([1, 2, 2]);
  });

  it('spreads everything that was in one or two zones', () => {
    const one = topology().zones(1).stacked(3).loadBalancers(2).vip('').build();
    const made = applyEachOffer(thirdZoneOffers, one);
    expect(made.map(({ label }) => label)).toEqual([
      'Spread everything across three zones, adding zone-b, zone-c',
    ]);
    expect(Object.values(etcdCountByZone(made[0]!))).toEqual([1, 1, 1]);
    expect(Object.values(countPerDomain(made[0]!.after, 'load-balancer'))).toEqual([1, 1]);
  });

  it('contains a rack if the hosts are in racks', () => {
    const racks = topology()
      .zones(1)
      .domain('rack', 'rack-1', 'zone-a')
      .stacked(3, { in: ['rack-1'] })
      .build();
    const [made] = applyEachOffer(thirdZoneOffers, racks);
    const kinds = made!.after.topology.hosts.map(
      ({ failureDomain }) => made!.after.domains.get(failureDomain ?? '')?.kind,
    );
    expect(kinds).toEqual(['rack', 'rack', 'rack']);
  });

  it('is not offered without zones or with three in use', () => {
    expect(applyEachOffer(thirdZoneOffers, topology().stacked(3).build())).toEqual([]);
    expect(applyEachOffer(thirdZoneOffers, topology().zones(3).stacked(3).build())).toEqual([]);
  });
});
