import { zonesWithSameProviderName } from '../../../../design/site/location-labels.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'failure-domain/same-cloud-zone',
  severity: 'error',
  title: 'Several zones map to the same cloud zone',
  says: {
    same: '{names} all map to the provider’s zone {label}, so they fail together.',
  },
  why: 'In a cloud, a zone’s node label is the provider’s name for it, so zones with the same label are really one zone. The verdict wrongly assumes that they fail independently.',
  remedy:
    'Enter the provider’s name for each zone under “Hosts”. If they really are the same zone, move their hosts into one zone in the design.',
  field: 'nodeLabel',
  references: [references.multipleZones],
  wrong: (index) => {
    const [label, [first, ...others] = []] = zonesWithSameProviderName(index) ?? [];
    if (label === undefined || first === undefined) return false;
    const names = [first, ...others].map(({ name }) => name);
    return { data: { names, label }, on: [first, ...others] };
  },
  fix: null,
});
