import { describe, expect, it } from 'vitest';
import { applyEachOffer, countPerDomain } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { etcdAccessOf } from '../../../graph/topology-index.ts';
import { etcdPlacementOffers } from './etcd-placement.ts';

describe('separating stacked etcd', () => {
  it('gives each member a host in the same zone, and every master all members', () => {
    const [made, ...others] = applyEachOffer(
      etcdPlacementOffers,
      topology().zones(3).stacked(3).build(),
    );
    expect(others).toEqual([]);
    const { after } = made!;
    expect(after.topology.hosts).toHaveLength(6);
    expect(countPerDomain(after, 'etcd')).toEqual({ 'zone-a': 1, 'zone-b': 1, 'zone-c': 1 });
    for (const master of after.controlPlanes) {
      const access = etcdAccessOf(after, master);
      expect([access?.placement, access?.members.length]).toEqual(['external', 3]);
    }
  });

  it('is not offered for external etcd or fewer than three members', () => {
    expect(applyEachOffer(etcdPlacementOffers, topology().externalEtcd(3).build())).toEqual([]);
    expect(applyEachOffer(etcdPlacementOffers, topology().stacked(2).build())).toEqual([]);
  });
});
