import { applyCommand } from '../../../../design/commands/apply.ts';
import type { Command } from '../../../../design/commands/command.ts';
import { withoutDeviceCards, withDeviceCards } from '../../../../design/graph/device-cards.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { layoutInColumn } from '../../../../design/layout/column-layout.ts';
import { toDomainCoordinates } from '../../../../design/layout/hit.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { layoutWithPlaceholders } from '../scene/drop-layout.ts';
import type { DraggedPositions } from '../scene/with-dragged.ts';

/**
 * The new positions of the shapes that make room for a dragged shape. Empty unless `command` is a
 * `reorder`. A move to another location highlights that location instead.
 */
export function displacedPositions(
  index: TopologyIndex,
  layout: Layout,
  command: Command | undefined,
): DraggedPositions {
  const places = new Map<string, { x: number; y: number }>();
  if (command?.type !== 'reorder') return places;
  const result = applyCommand(withoutDeviceCards(index).topology, command);
  if (!result.ok) return places;
  const layOut = layout.isColumn === true ? layoutInColumn : layoutTopology;
  const next = layoutWithPlaceholders(
    withDeviceCards(indexTopology(result.topology)),
    layOut,
  ).layout;
  for (const { id, parent, rect } of next.shapes.values()) {
    const before = layout.shapes.get(id);
    if (id === command.id || before === undefined) continue;
    const [was, is] = [
      toDomainCoordinates(layout, parent, before.rect),
      toDomainCoordinates(next, parent, rect),
    ] as const;
    if (was.x !== is.x || was.y !== is.y) places.set(id, is);
  }
  return places;
}
