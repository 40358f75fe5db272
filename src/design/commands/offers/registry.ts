import { moreLoadBalancers } from './families/add-load-balancer.ts';
import { moreVoters, moreMasters } from './families/add-voters.ts';
import { allZonesOffers } from './families/cloud-zones.ts';
import { otherPlacement } from './families/etcd-placement.ts';
import { fewerVoters } from './families/fewer-voters.ts';
import { otherFront, frontWithMasters } from './families/front.ts';
import { readyzCheckOffers } from './families/health-check.ts';
import { largerLayer } from './families/larger-layer.ts';
import { hostMoves } from './families/move-host.ts';
import { balancerOnMasterOffers } from './families/on-masters.ts';
import { evenSpreads } from './families/spread.ts';
import { thirdZone } from './families/third-zone.ts';
import { zoneChanges } from './families/zones.ts';
import type { OfferFamily } from './offer.ts';

/** The offer generators that change a whole layer, in the order of the inspector. */
export const layerFamilies: readonly OfferFamily[] = [
  otherPlacement,
  largerLayer,
  otherFront,
  zoneChanges,
];

/**
 * All offer generators, except the fixes of rules. Advice ranks their offers by minutes of
 * downtime, the inspector shows those of the selected layers, and `quorate edit` applies any by its
 * id.
 */
export const offerFamilies: readonly OfferFamily[] = [
  hostMoves,
  evenSpreads,
  thirdZone,
  frontWithMasters,
  moreLoadBalancers,
  moreVoters,
  moreMasters,
  fewerVoters,
  balancerOnMasterOffers,
  readyzCheckOffers,
  allZonesOffers,
  ...layerFamilies,
];
