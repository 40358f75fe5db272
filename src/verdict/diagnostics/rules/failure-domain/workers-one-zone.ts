import { domainsOfKind, groupByDomain } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { spreadLayer } from '../../../../design/commands/layers/spread-layer.ts';

/**
 * Reports workers that are all in one of several zones. Skips designs with one zone, which
 * failure-domain/one-zone reports.
 */
export const rule = ruleOnDesign({
  id: 'failure-domain/workers-one-zone',
  severity: 'info',
  title: 'All workers in one zone',
  says: {
    one: 'All workers are in “{zone}”. Losing it takes every workload down, even if the API stays up.',
  },
  why: 'If the zone with all the workers fails, pods have nowhere to be rescheduled, even if the control plane survives.',
  remedy:
    'Spread the workers across the zones, with enough spare capacity to survive the loss of one zone.',
  references: [references.multipleZones],
  wrong: (index) => {
    const { groups, outside } = groupByDomain(index, index.workers, 'zone');
    const [only, second] = groups;
    if (only === undefined || second !== undefined || outside.length > 0) return false;
    const { domain, members } = only;
    if (members.length < 2 || domainsOfKind(index, 'zone').length < 2) return false;
    return { data: { count: members.length, zone: domain.name }, on: [domain, ...members] };
  },
  fix: (index) => ({
    suggestion: 'Spread the workers across the zones',
    edit: (draft) => {
      const most = Math.ceil(index.workers.length / domainsOfKind(index, 'zone').length);
      spreadLayer(draft, draft.index.workers, 'zone', most);
    },
  }),
});
