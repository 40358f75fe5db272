import type { Topology } from '../../design/model/topology.ts';

/** A template with the region `region-1` around its zones. */
export const withOneRegion = (design: Topology): Topology => ({
  ...design,
  failureDomains: [
    { id: 'region-1', kind: 'region', name: 'region-1' },
    ...design.failureDomains.map((zone) => ({ ...zone, parent: 'region-1' })),
  ],
});
