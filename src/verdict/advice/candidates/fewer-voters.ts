import { Draft } from '../../diagnostics/support/draft.ts';
import { removeVoters } from '../../diagnostics/support/shrink.ts';
import { votersOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { fromDraft, type Candidate } from '../candidate.ts';

const texts = localizedTexts({
  external: 'Remove one etcd member from {cluster}: {count} tolerate no more failures than {fewer}',
  stacked:
    'Remove one master with its etcd member: {count} voters tolerate no more failures than {fewer}',
});

/** Removes a voter if their number is even. */
export function* fewerVoters(index: TopologyIndex): Iterable<Candidate> {
  for (const cluster of index.topology.etcdClusters) {
    const count = votersOf(index, cluster).length;
    if (count < 4 || count % 2 !== 0) continue;
    const draft = new Draft(index);
    removeVoters(draft, cluster, 1);
    const id = `fewer-voters:${cluster.id}`;
    const data = { cluster: cluster.name, count, fewer: count - 1 };
    yield* fromDraft(draft, id, id, texts[cluster.placement], data);
  }
}
