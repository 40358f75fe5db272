import { soleControlPlaneZone } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { spreadOverThreeZones } from '../../../../design/commands/layers/spread.ts';

/**
 * If there is only one zone, this rule replaces failure-domain/zone-not-survived and the placement
 * rules, because all of their problems follow from this one. It is an error if the profile requires
 * surviving the loss of a zone. Designs with a single host are exempt.
 */
export const rule = ruleOnDesign({
  id: 'failure-domain/one-zone',
  severity: 'warning',
  since: 'production',
  raised: { by: 'multi-zone', to: 'error' },
  title: 'Everything in one zone',
  says: {
    one: 'The whole control plane is in “{zone}”. Losing it takes the API down.',
  },
  why: 'In a single zone, the API can never be more available than the zone, no matter how many hosts there are.',
  remedy: 'Spread masters and etcd across three zones, and the load balancers across two.',
  weakPoint: 'hosts',
  restatesLoss: true,
  references: [references.multipleZones, references.model],
  needs: { zone: soleControlPlaneZone },
  wrong: ({ controlPlanes }, { zone }) =>
    controlPlanes.length > 0 && { data: { zone: zone.name }, on: [zone] },
  fix: { suggestion: 'Spread the hosts across three zones', edit: spreadOverThreeZones },
});
