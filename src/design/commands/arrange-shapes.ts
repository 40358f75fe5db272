import type { TopologyIndex } from '../graph/topology-index.ts';
import { align, distribute, type Alignment, type Axis } from '../layout/align.ts';
import { toRelative } from '../layout/hit.ts';
import type { Layout, Shape } from '../layout/layout-topology.ts';
import type { Position, Rect } from '../layout/rect.ts';
import { localizedTexts, message, type Localized } from '../model/message.ts';
import type { Placement } from '../model/topology.ts';
import type { Command } from './command.ts';
import { pinSiblings } from './pin.ts';
import { isLocked, placedShapes } from './placed-shapes.ts';

const texts = localizedTexts({
  left: 'Align {count} shapes left',
  centre: 'Centre {count} shapes',
  right: 'Align {count} shapes right',
  top: 'Align {count} shapes at the top',
  middle: 'Align {count} shapes in the middle',
  bottom: 'Align {count} shapes at the bottom',
  horizontal: 'Distribute {count} shapes horizontally',
  vertical: 'Distribute {count} shapes vertically',
  lock: 'Lock {count} {count|shape|shapes}',
  unlock: 'Unlock {count} {count|shape|shapes}',
});

function movable(index: TopologyIndex, layout: Layout, selection: Iterable<string>): Shape[] {
  return placedShapes(index, layout, selection).filter(({ id }) => !isLocked(index, id));
}

/** Returns the edit that aligns shapes. Undefined unless at least two can be moved. */
export function planAlign(
  index: TopologyIndex,
  layout: Layout,
  selection: Iterable<string>,
  to: Alignment,
): Command | undefined {
  const shapes = movable(index, layout, selection);
  if (shapes.length < 2) return undefined;
  return placing(index, layout, shapes, align(rectsOf(shapes), to), texts[to]);
}

/** Returns the edit that distributes shapes. Undefined unless at least three can be moved. */
export function planDistribute(
  index: TopologyIndex,
  layout: Layout,
  selection: Iterable<string>,
  axis: Axis,
): Command | undefined {
  const shapes = movable(index, layout, selection);
  if (shapes.length < 3) return undefined;
  return placing(index, layout, shapes, distribute(rectsOf(shapes), axis), texts[axis]);
}

/**
 * Returns the edit that locks shapes, or unlocks them if all are locked. Undefined without a shape.
 */
export function planLock(
  index: TopologyIndex,
  layout: Layout,
  selection: Iterable<string>,
): Command | undefined {
  const shapes = placedShapes(index, layout, selection);
  if (shapes.length === 0) return undefined;
  const unlock = shapes.every(({ id }) => isLocked(index, id));
  const places = new Map(shapes.map(({ id, rect }) => [id, { x: rect.x, y: rect.y }] as const));
  const text = unlock ? texts.unlock : texts.lock;
  return placing(index, layout, shapes, places, text, { locked: unlock ? undefined : true });
}

function rectsOf(shapes: readonly Shape[]): Map<string, Rect> {
  return new Map(shapes.map(({ id, rect }) => [id, rect]));
}

function placing(
  index: TopologyIndex,
  layout: Layout,
  shapes: readonly Shape[],
  corners: ReadonlyMap<string, Position>,
  text: Localized,
  also: { readonly locked?: true | undefined } = {},
): Command {
  const placements: Record<string, Placement> = {};
  for (const { id, parent, rect } of shapes) {
    const stored = Object.hasOwn(index.topology.layout, id) ? index.topology.layout[id] : undefined;
    placements[id] = {
      ...stored,
      ...toRelative(layout, parent, corners.get(id) ?? rect),
      ...also,
    };
  }
  const containers = shapes.map(({ parent }) => parent);
  const pins = pinSiblings(index, layout, containers, new Set(Object.keys(placements)));
  return {
    type: 'batch',
    label: message(text, { count: shapes.length }),
    commands: [{ type: 'set-layout', placements: { ...pins, ...placements } }],
  };
}
