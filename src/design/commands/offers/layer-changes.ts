import { domainsOfKind } from '../../graph/domains.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Message } from '../../model/message.ts';
import type { Command } from '../command.ts';
import type { LayerChangeId } from './layer-change-ids.ts';
import { possibleOffers, type Offer } from './offer.ts';
import { layerFamilies } from './registry.ts';

/** A change of a whole layer as one undo step. */
export interface LayerChange {
  readonly id: LayerChangeId;
  readonly label: Message;
  readonly command: Command;
}

/**
 * Returns the whole-layer changes (such as “Expand to 5 masters”) that are possible for the layers
 * of the elements `ids`. They keep names and links, and add no problem to the design.
 * @param only compute only this change
 */
export function layerChanges(
  index: TopologyIndex,
  ids: Iterable<string>,
  only?: LayerChangeId,
): readonly LayerChange[] {
  const offers = layerFamilies.flatMap((family) => [...family(index)]);
  const changes = new Map<LayerChangeId, LayerChange>();
  for (const of of layersOf(index, ids)) {
    const isWanted = ({ layer }: Offer): boolean =>
      layer?.of.includes(of) === true &&
      !changes.has(layer.change) &&
      (only ?? layer.change) === layer.change;
    for (const { layer, label, commands, isRuledOut } of possibleOffers(index, offers, isWanted)) {
      if (isRuledOut && only === undefined) continue;
      const command: Command = { type: 'batch', label, commands };
      if (layer !== undefined) changes.set(layer.change, { id: layer.change, label, command });
    }
  }
  return [...changes.values()];
}

function layersOf(index: TopologyIndex, ids: Iterable<string>): ReadonlySet<string> {
  const layers = new Set<string>();
  for (const id of ids) {
    const there = index.componentsOnHost.get(id)?.map((component) => component.id) ?? [id];
    for (const each of there) {
      const layer = layerOf(index, each);
      if (layer !== undefined) layers.add(layer);
    }
  }
  return layers;
}

function layerOf(index: TopologyIndex, id: string): string | undefined {
  const kind = index.components.get(id)?.kind;
  if (kind === 'control-plane') return 'masters';
  if (kind === 'load-balancer' || index.endpoints.has(id)) return 'front';
  if (!index.domains.has(id)) return (index.clusters.get(id) ?? index.clusterOfMember.get(id))?.id;
  // A zone is its own layer. For a region, use its last zone.
  return domainsOfKind(index, 'zone').findLast((zone) => [zone.id, zone.parent].includes(id))?.id;
}
