import { indexTopology } from '../../../design/graph/topology-index.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { DropPlace } from '../../store/place-item.ts';
import { planPaletteDrop, applyAddition } from '../../store/plan-palette-drop.ts';
import type { PaletteItem } from '../../store/session-store.ts';

/** A palette entry, and which of the design's hosts and locations it is dropped on. */
export interface Drop {
  readonly item: PaletteItem;
  /** Index of the drop target among locations and hosts. Undefined for empty canvas. */
  readonly on?: number | undefined;
}

/** Drops palette entries on the canvas, one after another. A refused drop changes nothing. */
export function applyPaletteDrops(
  drops: readonly Drop[],
  start: Topology = blankTopology(),
): Topology {
  return drops.reduce((topology, { item, on }) => {
    const places: DropPlace[] = [
      ...topology.failureDomains.map(({ id }) => ({ failureDomain: id })),
      ...topology.hosts.map(({ id, failureDomain }) => ({ host: id, failureDomain })),
    ];
    const place = (on === undefined ? undefined : places[on % places.length]) ?? {};
    const addition = planPaletteDrop(indexTopology(topology), item, place, () => true);
    const result = applyAddition(topology, addition);
    return result.ok ? result.topology : topology;
  }, start);
}
