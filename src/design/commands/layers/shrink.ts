import { withDeviceCards } from '../../graph/device-cards.ts';
import { groupByDomain, mainLocationKind } from '../../graph/domains.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Component } from '../../model/topology.ts';
import type { DesignDraft } from '../draft.ts';
import { coupledComponentsOf } from './companions.ts';

/**
 * Removes `count` components of a layer, always the last one in the fullest location, and returns
 * them. Also removes their companions (such as a stacked etcd member) and hosts that become empty.
 */
export function shrinkLayer(
  draft: DesignDraft,
  layer: readonly Component[],
  count: number,
): readonly Component[] {
  const index = withDeviceCards(draft.index);
  const chosen = componentsToRemove(index, layer, count);
  removeWithHosts(
    draft,
    chosen.flatMap((each) => [each, ...coupledComponentsOf(index, each)]),
  );
  return chosen;
}

/** Removes components, and the hosts on which nothing else runs. */
export function removeWithHosts(draft: DesignDraft, components: readonly Component[]): void {
  const leaving = new Set(components);
  const ids = components.map(({ id, host }) =>
    (draft.index.componentsOnHost.get(host) ?? []).every((each) => leaving.has(each)) ? host : id,
  );
  if (ids.length > 0) draft.run({ type: 'remove', ids: [...new Set(ids)] });
}

function componentsToRemove(
  index: TopologyIndex,
  layer: readonly Component[],
  count: number,
): Component[] {
  const { groups, outside } = groupByDomain(index, layer, mainLocationKind(index));
  // Group the components by location. Each component without a location is its own group.
  const piles = [...groups.map(({ members }) => [...members]), ...outside.map((each) => [each])];
  return Array.from({ length: count }).flatMap(() => {
    const most = Math.max(...piles.map((pile) => pile.length));
    return piles.findLast((pile) => pile.length === most)?.pop() ?? [];
  });
}
