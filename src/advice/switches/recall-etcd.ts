import {
  mastersWithoutEtcd,
  placementPatch,
} from '../../design/commands/after-edit/sync-etcd-placement.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { growLayer } from '../../design/commands/layers/grow.ts';
import { removeWithHosts } from '../../design/commands/layers/shrink.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Component } from '../../design/model/topology.ts';
import { hasStayed, isEdited, type Departure } from './departure.ts';
import { recallHosts } from './recall-hosts.ts';

/**
 * Makes etcd external again. Stacking has made the numbers of masters and members equal, which this
 * undoes unless the user has changed them since. External etcd that ran on the masters stays there.
 * For example, three masters with five external members have five members again after stacking and
 * switching back. Returns the names of the hosts with new suggestions.
 * @param edit the ordinary switch
 */
export function recallExternalEtcd(
  draft: DesignDraft,
  departure: Departure,
  edit: (draft: DesignDraft) => void,
): string[] {
  const { left } = departure;
  const rolesOf = (each: TopologyIndex) => [...each.controlPlanes, ...each.etcdMembers];
  // Stacking adds no host, so a role on a new host came with another edit, such as a pasted list.
  const isResized =
    isEdited(departure, (each) => rolesOf(each).map(({ id }) => id)) ||
    rolesOf(draft.index).some(({ host }) => !left.hosts.has(host));
  const exceptIn = ({ components }: TopologyIndex, list: readonly Component[]): Component[] =>
    isResized ? [] : list.filter(({ id }) => !components.has(id));
  removeWithHosts(draft, exceptIn(left, rolesOf(draft.index)));
  const cluster = draft.index.topology.etcdClusters[0]!;
  if (left.etcdMembers.every(({ host }) => hasStayed(departure, host))) {
    draft.patch('etcdClusters', cluster.id, placementPatch(cluster, 'external'));
    for (const { id } of mastersWithoutEtcd(draft.index))
      draft.run({ type: 'connect', from: id, to: cluster.id });
  } else edit(draft);
  const regrown = new Map(
    exceptIn(draft.index, left.etcdMembers).map((old) => [growLayer(draft, 'etcd'), old]),
  );
  for (const [id, { name }] of regrown) draft.patch('components', id, { name });
  return recallHosts(draft, departure, draft.index.etcdMembers, ({ id }) =>
    left.hosts.get((regrown.get(id) ?? left.components.get(id))?.host ?? ''),
  );
}
