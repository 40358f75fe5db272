import { unlabelledLocations } from '../../../../design/site/location-labels.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'failure-domain/no-node-label',
  severity: 'info',
  title: 'Location without a node label',
  says: {
    missing:
      'The design does not have a unique node label for {names}, so Kubernetes cannot use {count|this location|these locations} to spread pods.',
  },
  why: 'Kubernetes identifies zones and regions only by node labels. Quorate derives each label from the location’s name. It cannot do so if the name has no Latin letters, or if two names would produce the same label.',
  remedy:
    'Enter a label for each location under “Hosts”, or set its `nodeLabel`. If existing nodes already have a label, enter that one.',
  field: 'nodeLabel',
  references: [references.multipleZones],
  wrong: (index) => {
    const [first, ...others] = unlabelledLocations(index);
    if (first === undefined) return false;
    const names = [first, ...others].map(({ name }) => name);
    return { data: { names, count: names.length }, on: [first, ...others] };
  },
  fix: null,
});
