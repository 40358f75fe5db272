import { describe, expect, it } from 'vitest';
import { applyEachOffer, countPerDomain } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { evenSpreadOffers } from './spread.ts';

describe('spreading over the existing domains', () => {
  it('moves one layer, or all of them', () => {
    const crowded = topology()
      .zones(3)
      .controlPlanes(3, { in: ['zone-a'] })
      .externalEtcd(3, { in: ['zone-a'] })
      .loadBalancers(2, { in: ['zone-a'] })
      .vip('');
    const made = applyEachOffer(evenSpreadOffers, crowded.build());
    expect(made.map(({ id }) => id)).toEqual([
      'spread:zone:voters',
      'spread:zone:masters',
      'spread:zone:balancers',
      'spread:zone:all',
    ]);
    expect(made[0]?.label).toBe('Spread the etcd members evenly across zone-a, zone-b, zone-c');
    const all = made[3]!.after;
    for (const kind of ['etcd', 'control-plane'] as const) {
      expect(countPerDomain(all, kind)).toEqual({ 'zone-a': 1, 'zone-b': 1, 'zone-c': 1 });
    }
    expect(Object.values(countPerDomain(all, 'load-balancer'))).toEqual([1, 1]);
  });

  it('is not offered if everything is spread, or for a single domain', () => {
    expect(applyEachOffer(evenSpreadOffers, topology().zones(3).stacked(3).build())).toEqual([]);
    expect(applyEachOffer(evenSpreadOffers, topology().zones(1).stacked(3).build())).toEqual([]);
  });
});
