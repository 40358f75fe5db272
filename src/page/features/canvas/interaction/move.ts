import { moveTo } from '../../../../design/commands/move-into.ts';
import type { Command } from '../../../../design/commands/command.ts';
import { commandLabel } from '../../../../design/commands/describe-command.ts';
import { storedPlacement } from '../../../../design/commands/edit.ts';
import { withoutDeviceCards } from '../../../../design/graph/device-cards.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { localizedTexts, message } from '../../../../design/model/message.ts';
import type { Placement } from '../../../../design/model/topology.ts';
import { spotTarget, type Moved } from './spot.ts';
import { orderCommand, homeOf, rowAround } from './table-move.ts';

const texts = localizedTexts({
  several: 'Move {count} shapes',
});

/**
 * Returns one command for the whole drag. A shape that is dropped in a location, or in its row, goes
 * to its slot there. Anywhere else it stays. Undefined if nothing changes.
 */
export function moveCommand(
  index: TopologyIndex,
  layout: Layout,
  moved: readonly Moved[],
): Command | undefined {
  const moves = moved.flatMap((each) => locationCommand(index, each) ?? []);
  const placements: Record<string, Placement | null> = {};
  const orders: Command[] = [];
  for (const each of moved) {
    const { id } = each;
    if (index.components.has(id)) continue;
    // A stack is in a column, and so are its hosts after the drop.
    const placement = layout.stackOf.has(id) ? undefined : freePlace(index, layout, each);
    // A column ignores stored places, so a move in it keeps them.
    const returns = layout.isColumn !== true && Object.hasOwn(index.topology.layout, id);
    if (placement !== undefined || returns) placements[id] = placement ?? null;
    const order =
      placement === undefined && moved.length === 1 && orderCommand(index, layout, each);
    if (order) orders.push(order);
  }
  const placed: Command[] =
    Object.keys(placements).length > 0 ? [{ type: 'set-layout', placements }] : [];
  const commands = [...moves, ...orders, ...placed];
  const [first] = commands;
  if (first === undefined || commands.length === 1) return first;
  const label =
    moved.length > 1
      ? message(texts.several, { count: moved.length })
      : commandLabel(withoutDeviceCards(index).topology, first);
  return { type: 'batch', label, commands };
}

/** Undefined if the shape stays in its host or domain. */
function locationCommand(index: TopologyIndex, { id, spot }: Moved): Command | undefined {
  const host = index.components.get(id)?.host;
  const stays = host === undefined ? homeOf(index, id) === spot.domain : host === spot.host;
  return stays ? undefined : moveTo(withoutDeviceCards(index), id, spotTarget(spot) ?? null);
}

/** Where a shape stays. Undefined if it goes to its slot. */
function freePlace(index: TopologyIndex, layout: Layout, moved: Moved): Placement | undefined {
  const { id, spot, corner } = moved;
  const shape = layout.shapes.get(id);
  if (shape === undefined || layout.isColumn === true || spot.domain !== undefined)
    return undefined;
  if (rowAround(index, layout, moved) !== undefined) return undefined;
  return {
    ...storedPlacement(index.topology, id),
    // Only in its slot is an endpoint as wide as what it reaches.
    ...(shape.kind === 'endpoint' && { width: shape.rect.width }),
    x: Math.round(corner.x),
    y: Math.round(corner.y),
  };
}
