import { failureTolerance } from '../../../../design/graph/quorum.ts';
import { votersOf } from '../../../../design/graph/topology-index.ts';
import { groupByDomain } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';
import { spreadVoters } from '../../../../design/commands/layers/spread.ts';

/**
 * Reports an etcd cluster in three or more zones, one of which has more voters than may fail. Other
 * rules report that zone's loss.
 */
export const rule = ruleOnEtcd({
  id: 'etcd/unbalanced',
  severity: 'warning',
  title: 'etcd members spread unevenly across zones',
  says: {
    unbalanced:
      'Zone “{zone}” holds {count} of the {voters} voting members of “{cluster}”, which can tolerate losing only {tolerance}. If that zone fails, etcd loses quorum. The members could be spread evenly across {zones} zones.',
  },
  why: 'With three or more zones, etcd survives the loss of any one zone, as long as no zone holds more voting members than etcd can afford to lose.',
  remedy: 'Move members from the zone that has the most to the zone that has the fewest.',
  weakPoint: 'hosts',
  references: [references.etcdFaqTolerance, references.multipleZones],
  wrong: (cluster, { index }) => {
    const voters = votersOf(index, cluster);
    const tolerance = failureTolerance(voters.length);
    const { groups } = groupByDomain(index, voters, 'zone');
    const fullest = groups.toSorted((a, b) => b.members.length - a.members.length)[0];
    if (groups.length < 3 || fullest === undefined) return false;
    const { domain, members } = fullest;
    const data = { zone: domain.name, count: members.length, voters: voters.length, tolerance };
    return (
      members.length > tolerance && {
        data: { ...data, zones: groups.length },
        on: [cluster, domain],
      }
    );
  },
  fix: {
    suggestion: 'Spread the members evenly across the zones',
    edit: (draft, cluster) => spreadVoters(draft, cluster, 'zone'),
  },
});
