import { describe, expect, it } from 'vitest';
import { applyEachOffer } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { voterRemovalOffers } from './fewer-voters.ts';

describe('removing one voter', () => {
  it('is offered for an even number above two, with its master if stacked', () => {
    const [made, ...others] = applyEachOffer(
      voterRemovalOffers,
      topology().zones(2).stacked(4).build(),
    );
    expect(others).toEqual([]);
    expect(made?.label).toContain('4 voting members tolerate no more failures than 3');
    expect(made?.after.topology.hosts).toHaveLength(3);
    expect(made?.after.controlPlanes).toHaveLength(3);
  });

  it.each([2, 3, 5])('is not offered for %i voters', (count) => {
    expect(applyEachOffer(voterRemovalOffers, topology().externalEtcd(count).build())).toEqual([]);
  });
});
