import { withDeviceCards } from '../../graph/device-cards.ts';
import { groupByDomain, mainLocationKind } from '../../graph/domains.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Component } from '../../model/topology.ts';
import type { DesignDraft } from '../draft.ts';
import { companionsOf } from './companions.ts';

/**
 * Removes components of a layer, each time the last one in the location with the most, and returns them.
 * What belongs to them goes, too, and so does a host on which nothing else runs.
 */
export function shrinkLayer(
  draft: DesignDraft,
  layer: readonly Component[],
  count: number,
): readonly Component[] {
  const index = withDeviceCards(draft.index);
  const chosen = surplus(index, layer, count);
  removeWithHosts(
    draft,
    chosen.flatMap((each) => [each, ...companionsOf(index, each)]),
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

function surplus(index: TopologyIndex, layer: readonly Component[], count: number): Component[] {
  const { groups, outside } = groupByDomain(index, layer, mainLocationKind(index));
  // Each component outside these locations counts as a separate one.
  const piles = [...groups.map(({ members }) => [...members]), ...outside.map((each) => [each])];
  return Array.from({ length: count }).flatMap(() => {
    const most = Math.max(...piles.map((pile) => pile.length));
    return piles.findLast((pile) => pile.length === most)?.pop() ?? [];
  });
}
