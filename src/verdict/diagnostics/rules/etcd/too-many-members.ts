import { shrinkLayer } from '../../../../design/commands/layers/shrink.ts';
import { votersOf } from '../../../../design/graph/topology-index.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

const thresholds = {
  /**
   * The recommended maximum of voters: "An etcd cluster probably should have no more than seven
   * nodes" (etcd FAQ).
   */
  members: {
    value: 7,
    about: {
      en: 'number of voting members that triggers a note (a higher number triggers a warning)',
    },
  },
} as const;

const MOST_MEMBERS = thresholds.members.value;

const USUAL_MEMBERS = 5;

export const rule = ruleOnEtcd({
  id: 'etcd/too-many-members',
  severity: 'warning',
  thresholds,
  title: 'Too many etcd members',
  says: {
    tooMany:
      '“{cluster}” has {count} voting members, and every write waits for a majority of them. Five are enough to tolerate two failures.',
    seven:
      '“{cluster}” has seven voting members, the recommended maximum. The usual choice is five, which tolerates two failures with faster writes.',
  },
  why: 'More voting members slow down every write and mean more hosts to maintain. Beyond five, there is little to gain.',
  remedy:
    'Keep five voting members, and spread them so that no failure domain holds more than two.',
  references: [references.etcdFaqSize],
  wrong: (cluster, { index }) => {
    const count = votersOf(index, cluster).length;
    if (count === MOST_MEMBERS) return { says: 'seven', data: { count }, severity: 'info' };
    return count > MOST_MEMBERS && { data: { count } };
  },
  fix: {
    suggestion: 'Reduce etcd to five members',
    edit: (draft, cluster) => {
      const voters = votersOf(draft.index, cluster);
      shrinkLayer(draft, voters, voters.length - USUAL_MEMBERS);
    },
  },
});
