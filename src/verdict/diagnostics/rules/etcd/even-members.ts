import { shrinkLayer } from '../../../../design/commands/layers/shrink.ts';
import { failureTolerance, quorumSize } from '../../../../design/graph/quorum.ts';
import { votersOf } from '../../../../design/graph/topology-index.ts';
import { addVoter } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

const LARGEST_WORTH_GROWING = 6;

export const rule = ruleOnEtcd({
  id: 'etcd/even-members',
  severity: 'warning',
  reportsMissingPart: true,
  title: 'Even number of etcd members',
  says: {
    even: '“{cluster}” has {count} voting members and needs {quorum} for quorum. It tolerates {tolerance} {tolerance|failure|failures}, the same as a cluster of {fewer}.',
  },
  why: 'With an even number of members, the last one makes the quorum larger without improving fault tolerance. If a network partition splits the members into equal halves, neither side has quorum.',
  remedy: 'Add or remove one member to get an odd number.',
  weakPoint: 'hosts',
  references: [references.etcdFaqOdd, 'Measured: 4 voters, 2 lost, writes stop'],
  wrong: (cluster, { index }) => {
    const count = votersOf(index, cluster).length;
    const [tolerance, quorum] = [failureTolerance(count), quorumSize(count)];
    return (
      count >= 4 && count % 2 === 0 && { data: { count, fewer: count - 1, tolerance, quorum } }
    );
  },
  fix: (cluster, { index }) =>
    votersOf(index, cluster).length > LARGEST_WORTH_GROWING
      ? {
          suggestion: 'Remove one member',
          edit: (draft) => shrinkLayer(draft, votersOf(draft.index, cluster), 1),
        }
      : {
          suggestion: 'Add one member',
          edit: (draft) => addVoter(draft, cluster),
        },
});
