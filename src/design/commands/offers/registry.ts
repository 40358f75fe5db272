import { extraBalancerOffers } from './families/add-load-balancer.ts';
import { extraVoterOffers, extraMasterOffers } from './families/add-voters.ts';
import { allZonesOffers } from './families/cloud-zones.ts';
import { datastoreOffers } from './families/datastore.ts';
import { etcdPlacementOffers } from './families/etcd-placement.ts';
import { voterRemovalOffers } from './families/fewer-voters.ts';
import { loadBalancingOffers, threeMasterOffers } from './families/front.ts';
import { readyzCheckOffers } from './families/health-check.ts';
import { keepWitnessOffers } from './families/keep-witness.ts';
import { layerGrowthOffers } from './families/larger-layer.ts';
import { hostMoveOffers } from './families/move-host.ts';
import { balancerOnMasterOffers } from './families/on-masters.ts';
import { evenSpreadOffers } from './families/spread.ts';
import { thirdZoneOffers } from './families/third-zone.ts';
import { zoneLayoutOffers } from './families/zones.ts';
import type { OfferFamily } from './offer.ts';

/** The offer generators that change a whole layer, in the order of the inspector. */
export const layerFamilies: readonly OfferFamily[] = [
  etcdPlacementOffers,
  layerGrowthOffers,
  loadBalancingOffers,
  zoneLayoutOffers,
];

/**
 * All offer generators, except the fixes of rules. Advice ranks their offers by minutes of
 * downtime, the inspector shows those of the selected layers, and `quorate edit` applies any by its
 * id.
 */
export const offerFamilies: readonly OfferFamily[] = [
  hostMoveOffers,
  evenSpreadOffers,
  thirdZoneOffers,
  threeMasterOffers,
  extraBalancerOffers,
  extraVoterOffers,
  extraMasterOffers,
  voterRemovalOffers,
  balancerOnMasterOffers,
  readyzCheckOffers,
  allZonesOffers,
  datastoreOffers,
  keepWitnessOffers,
  ...layerFamilies,
];
