import { Draft } from '../../diagnostics/support/draft.ts';
import { votersOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Localized } from '../../../design/model/message.ts';
import { fromDraft, mostTouched, type Candidate } from '../candidate.ts';
import { separateEtcd as moveEtcd } from '../../diagnostics/support/separate-etcd.ts';

const text: Localized = { en: 'Move the {count} etcd members of {cluster} to separate hosts' };

/** Converts stacked etcd to external etcd. Each member moves to a new host in the same location. */
export function* separateEtcd(index: TopologyIndex): Iterable<Candidate> {
  for (const cluster of index.topology.etcdClusters) {
    const voters = votersOf(index, cluster);
    if (cluster.placement !== 'stacked' || voters.length < 3) continue;
    if (voters.length + index.controlPlanes.length > mostTouched) continue;
    const draft = new Draft(index);
    moveEtcd(draft, cluster);
    const id = `separate-etcd:${cluster.id}`;
    yield* fromDraft(draft, id, id, text, { cluster: cluster.name, count: voters.length });
  }
}
