import type { EtcdCluster } from '../../model/topology.ts';
import type { Command } from '../command.ts';

/** Returns the edit that makes a member of a cluster a learner or a voter. */
export function setLearner(cluster: EtcdCluster, member: string, learner: boolean): Command {
  const members = cluster.members.map((each) =>
    each.component === member ? { ...each, learner } : each,
  );
  return { type: 'update-element', collection: 'etcdClusters', id: cluster.id, patch: { members } };
}
