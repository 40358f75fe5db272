import type { TopologyIndex } from '../graph/topology-index.ts';
import { oncePerPart } from '../model/once-per-part.ts';
import type { Topology } from '../model/topology.ts';
import { gridStep, hostWidth } from './metrics.ts';
import { widthOf } from './text-size.ts';

/** Icon and margins of a card. */
const besideName = 46;
/** Enough for an IPv4 address. */
const leastWidth = 120;
/** Enough for the role of a component, which has its own icon and frame. */
const leastWithRows = 168;

const placementsIn = oncePerPart((layout: Topology['layout']) => Object.entries(layout));

/** Whether the user places shapes by hand. Otherwise zones are columns and layers are rows. */
export function isPlacedFreely({ layout }: Topology): boolean {
  return placementsIn(layout).length > 0;
}

/**
 * The width of all cards of a design: the longest name and its icon fit. A very long name takes two
 * lines. If the user has placed shapes, the width stays, because wider cards could overlap.
 */
export const cardWidthOf = oncePerPart((index: TopologyIndex) =>
  isPlacedFreely(index.topology) ? widthWhenPlaced(index) : fittingWidth(index),
);

function fittingWidth({ topology, componentsOnHost }: TopologyIndex): number {
  let width = leastWidth;
  for (const { id, name } of topology.hosts) {
    if ((componentsOnHost.get(id)?.length ?? 0) > 1) width = Math.max(width, leastWithRows);
    width = Math.max(width, widthOf(name, { size: 14, bold: true }) + besideName);
  }
  return Math.min(hostWidth, Math.ceil(width / gridStep) * gridStep);
}

/** The width that the cards had when the user began to place shapes. */
function widthWhenPlaced({ topology, hosts }: TopologyIndex): number {
  let least = hostWidth;
  for (const [id, { width = least }] of placementsIn(topology.layout)) {
    if (width < least && hosts.has(id)) least = width;
  }
  return least;
}
