import { describe, expect, it } from 'vitest';
import { applyEachOffer } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Topology } from '../../../model/topology.ts';
import { allZonesOffers } from './cloud-zones.ts';

const withZones = (zones: string[]): Topology =>
  topology()
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer()
    .with(({ endpoints }) => {
      for (const each of endpoints) if (each.kind === 'cloud-lb') each.zones = zones;
    })
    .build();

describe('the zones of a cloud load balancer', () => {
  it('extends it to all zones', () => {
    const [made] = applyEachOffer(allZonesOffers, withZones(['zone-a']));
    expect(made?.label).toBe('Extend cloud to every zone');
    expect(made?.after.topology.endpoints).toMatchObject([{ zones: [] }]);
  });

  it('offers nothing if it is already in all zones', () => {
    expect(applyEachOffer(allZonesOffers, withZones([]))).toEqual([]);
  });
});
