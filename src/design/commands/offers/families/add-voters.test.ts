import { describe, expect, it } from 'vitest';
import { applyEachOffer, countPerDomain } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { extraMasterOffers, extraVoterOffers } from './add-voters.ts';

describe('adding voters', () => {
  it('adds one to an even number, in one zone of each kind', () => {
    const design = topology().zones(3).externalEtcd(4).build();
    const made = applyEachOffer(extraVoterOffers, design);
    expect(made.map(({ label }) => label)).toEqual([
      'Add an etcd member in zone-b',
      'Add an etcd member in zone-a',
    ]);
    expect(new Set(made.map(({ choice }) => choice)).size).toBe(1);
    expect(countPerDomain(made[0]!.after, 'etcd')).toEqual({
      'zone-a': 2,
      'zone-b': 2,
      'zone-c': 1,
    });
  });

  it('adds two to an odd number, with their masters if etcd is stacked', () => {
    const design = topology().zones(3).stacked(3).build();
    const [first] = applyEachOffer(extraVoterOffers, design);
    expect(first?.label).toBe('Add two masters with etcd members, in zone-a and zone-b');
    expect(countPerDomain(first!.after, 'etcd')).toEqual({ 'zone-a': 2, 'zone-b': 2, 'zone-c': 1 });
    expect(first?.after.controlPlanes).toHaveLength(5);
  });

  it('puts new hosts in racks if the existing ones are in racks', () => {
    const design = topology()
      .zones(1)
      .domain('rack', 'rack-1', 'zone-a')
      .domain('rack', 'rack-2', 'zone-a')
      .stacked(2, { in: ['rack-1', 'rack-1'] })
      .build();
    expect(applyEachOffer(extraVoterOffers, design).map(({ label }) => label)).toEqual([
      'Add a master with an etcd member in rack-2',
      'Add a master with an etcd member in rack-1',
    ]);
  });

  it('names no location in designs without domains, and stops at seven voters', () => {
    expect(applyEachOffer(extraVoterOffers, topology().stacked(3).build())).toMatchObject([
      { label: 'Add two masters with etcd members' },
    ]);
    expect(applyEachOffer(extraVoterOffers, topology().externalEtcd(7).build())).toEqual([]);
    expect(applyEachOffer(extraVoterOffers, topology().controlPlanes(1).build())).toEqual([]);
  });
});

describe('adding masters', () => {
  it('is offered only for external etcd', () => {
    const design = topology().zones(2).controlPlanes(2).externalEtcd(3).build();
    const [first] = applyEachOffer(extraMasterOffers, design);
    expect(first?.label).toBe('Add a master in zone-b');
    expect(first?.after.etcdMembers).toHaveLength(3);
    expect(applyEachOffer(extraMasterOffers, topology().stacked(3).build())).toEqual([]);
  });
});
