import { apiComponents, groupByDomain } from '../../../../design/graph/domains.ts';
import { domainChain } from '../../../../design/graph/topology-index.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/** Hypervisors in different zones or regions may share a name, because sites often number alike. */
export const rule = ruleOnDesign({
  id: 'failure-domain/same-hypervisor',
  severity: 'warning',
  title: 'Several hypervisors have the same name',
  says: {
    same: '{count} hypervisors are named “{name}”. If they are one machine, their hosts fail together.',
  },
  why: 'The verdict counts each hypervisor as a separate machine. A list that names one hypervisor in two racks gives two of them.',
  remedy: 'Move their hosts into one hypervisor. If they are different machines, rename them.',
  holdsIf: () => ({ en: 'the hypervisors named “{name}” are different machines' }),
  references: [references.multipleZones],
  wrong: (index) => {
    const { groups } = groupByDomain(index, apiComponents(index), 'hypervisor');
    const hypervisors = groups.map(({ domain }) => domain).filter(({ name }) => name.trim() !== '');
    const bySiteAndName = groupBy(hypervisors, ({ id, name }) => {
      const site = domainChain(index, id).find(({ kind }) => kind === 'zone' || kind === 'region');
      return JSON.stringify([site?.id, name.trim().toLowerCase()]);
    });
    return [...bySiteAndName.values()]
      .filter((same) => same.length > 1)
      .map((same) => ({ data: { name: same[0].name, count: same.length }, on: same }));
  },
  fix: null,
});
