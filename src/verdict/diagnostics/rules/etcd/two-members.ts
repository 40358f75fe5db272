import { votersOf } from '../../../../design/graph/topology-index.ts';
import { addVoter } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/**
 * Yields to control-plane/two-masters-stacked, because its fix (a third master) also adds the third
 * member.
 */
export const rule = ruleOnEtcd({
  id: 'etcd/two-members',
  severity: 'error',
  yieldsTo: ['control-plane/two-masters-stacked'],
  reportsMissingPart: true,
  title: 'Only two etcd members',
  says: {
    two: 'The etcd cluster “{cluster}” has two voting members. Both must be up, so it fails more often than a single-member cluster.',
    learner:
      'The etcd cluster “{cluster}” has two voting members, so it loses quorum if either one fails. Learners do not count towards quorum.',
  },
  why: 'A two-member cluster needs both members for quorum. Like a single member, it cannot tolerate any failure, but it has twice as many members that can fail.',
  remedy:
    'Add a third member on a small host in another location. If you have only two hosts, run a single member, take snapshots, and be prepared to restore manually.',
  remedies: { learner: 'Promote the learner when it has caught up.' },
  explains: { losses: ['no-quorum'] },
  weakPoint: 'hosts',
  restatesLoss: true,
  references: [references.etcdFaqTolerance, references.etcdReconfiguration],
  wrong: (cluster, { index }) => {
    const voters = votersOf(index, cluster);
    const says = cluster.members.some(({ learner }) => learner) ? 'learner' : 'two';
    return voters.length === 2 && { says, on: [cluster, ...voters] };
  },
  fix: (cluster) => {
    const first = cluster.members.find(({ learner }) => learner);
    if (first === undefined)
      return { suggestion: 'Add a third member', edit: (draft) => addVoter(draft, cluster) };
    const members = cluster.members.map((each) =>
      each === first ? { ...each, learner: false } : each,
    );
    return { suggestion: 'Promote the learner', patch: { members } };
  },
});
