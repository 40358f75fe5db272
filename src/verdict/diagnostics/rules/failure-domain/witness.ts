import { failureTolerance } from '../../../../design/graph/quorum.ts';
import { votersOf } from '../../../../design/graph/topology-index.ts';
import { domainsOfKind, groupByDomain } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';
import { spreadVotersIntoZone } from '../../../../design/commands/layers/witness.ts';

/**
 * Reports a third zone without a voter, which could be the tie-breaker for an etcd cluster in two
 * zones.
 */
export const rule = ruleOnEtcd({
  id: 'failure-domain/witness',
  severity: 'info',
  title: 'Third zone could hold a witness',
  says: {
    member:
      'If you put one etcd member in “{zone}”, “{cluster}” would survive the loss of either of the other two zones. The member needs only a small host.',
    master:
      'If you put one master and its etcd member in “{zone}”, “{cluster}” would survive the loss of either of the other two zones.',
  },
  why: 'With two zones, one of them always holds at least half of the voters, so losing it breaks quorum. A single voter in a third zone breaks the tie.',
  remedy: 'Put one etcd voter in the third zone, if the latency to that zone is low enough.',
  weakPoint: 'hosts',
  folds: 'expected',
  references: [references.etcdFaqTolerance, references.model],
  wrong: (cluster, { index }) => {
    const voters = votersOf(index, cluster);
    const { groups, outside } = groupByDomain(index, voters, 'zone');
    if (groups.length !== 2 || outside.length > 0) return false;
    const used = new Set(groups.map(({ domain }) => domain));
    const third = domainsOfKind(index, 'zone').find((zone) => !used.has(zone));
    if (third === undefined || failureTolerance(voters.length) === 0) return false;
    return {
      says: cluster.placement === 'stacked' ? 'master' : 'member',
      data: { zone: third.name },
      on: [third, cluster],
    };
  },
  fix: (cluster, _, { targets: [zone] }) => ({
    suggestion: 'Place a voter in the third zone',
    edit: (draft) => spreadVotersIntoZone(draft, cluster, zone.id),
  }),
});
