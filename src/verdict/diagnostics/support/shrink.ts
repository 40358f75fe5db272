import { hostOf, votersOf } from '../../../design/graph/topology-index.ts';
import type { EtcdCluster, EtcdMember } from '../../../design/model/topology.ts';
import { groupByDomain } from './domains.ts';
import type { Draft } from './draft.ts';

/**
 * Removes voters from a cluster, each time the last one in the zone with the most voters. A stacked
 * member is removed together with its master, and a host if nothing else runs on it.
 */
export function removeVoters(draft: Draft, cluster: EtcdCluster, count: number): void {
  const { index } = draft;
  const leaving = new Set<string>();
  const hosts = new Set<string>();
  for (const member of surplusVoters(draft, votersOf(index, cluster), count)) {
    leaving.add(member.id);
    for (const { id, kind } of index.componentsOnHost.get(member.host) ?? []) {
      if (cluster.placement === 'stacked' && kind === 'control-plane') leaving.add(id);
    }
    const host = hostOf(index, member);
    if (host !== undefined) hosts.add(host.id);
  }
  const emptied = [...hosts].filter((host) =>
    (index.componentsOnHost.get(host) ?? []).every(({ id }) => leaving.has(id)),
  );
  const kept = [...leaving].filter((id) => !emptied.includes(index.components.get(id)?.host ?? ''));
  draft.run({ type: 'remove', ids: [...emptied, ...kept] });
}

function surplusVoters(draft: Draft, voters: readonly EtcdMember[], count: number): EtcdMember[] {
  const { groups, outside } = groupByDomain(draft.index, voters, 'zone');
  const piles = groups.map(({ members }) => [...members]);
  // Each member outside any zone counts as a separate zone with one voter.
  for (const member of outside) piles.push([member]);
  return Array.from({ length: count }).flatMap(() => {
    const most = Math.max(...piles.map((pile) => pile.length));
    const fullest = piles.findLast((pile) => pile.length === most);
    return fullest?.pop() ?? [];
  });
}
