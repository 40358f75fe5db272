import type { Command } from '../../../../design/commands/command.ts';
import { isLocked } from '../../../../design/commands/placed-shapes.ts';
import { planComponentMove } from '../../../../design/commands/plan-component-move.ts';
import { hasPositions, pinSiblings, withPinned } from '../../../../design/commands/pin.ts';
import { domainChain, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { toRelative } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import { hostHeaderHeight } from '../../../../design/layout/metrics.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import { localizedTexts, message } from '../../../../design/model/message.ts';
import type { Placement } from '../../../../design/model/topology.ts';
import type { Moved, DropSpot } from './spot.ts';
import { tableCommand } from './table-move.ts';

const texts = localizedTexts({
  several: 'Move {count} shapes',
});

/** Returns one command for the whole drag. Undefined if nothing moved. */
export function moveCommand(
  index: TopologyIndex,
  layout: Layout,
  moved: readonly Moved[],
): Command | undefined {
  if (layout.isTable && !moved.some(({ id }) => index.components.has(id))) {
    return tableCommand(index, layout, moved);
  }
  const commands = moved.flatMap((each) => commandFor(index, layout, each) ?? []);
  const [only] = commands;
  if (only === undefined) return undefined;
  const ids = new Set(moved.map(({ id }) => id));
  const containers = moved.flatMap(({ id, spot }) => containersOf(index, layout, id, spot));
  const pins = pinSiblings(index, layout, containers, ids);
  if (commands.length === 1) return withPinned(index, only, pins);
  // Merge all layout changes, because each of them copies the whole layout.
  const placements = { ...pins };
  const others = commands.filter((command) => {
    if (command.type === 'set-layout') Object.assign(placements, command.placements);
    if (command.type === 'move-host' && command.position !== undefined) {
      placements[command.host] = placement(index, command.host, command.position);
    }
    return command.type !== 'set-layout';
  });
  const placed: Command[] =
    Object.keys(placements).length > 0 ? [{ type: 'set-layout', placements }] : [];
  return {
    type: 'batch',
    label: message(texts.several, { count: commands.length }),
    commands: [...placed, ...others],
  };
}

function commandFor(
  index: TopologyIndex,
  layout: Layout,
  { id, spot, corner }: Moved,
): Command | undefined {
  if (index.components.has(id)) return componentCommand(index, layout, id, spot, corner);
  const position = rounded(toRelative(layout, spot.domain, corner));
  const host = index.hosts.get(id);
  if (host !== undefined && host.failureDomain !== spot.domain) {
    return { type: 'move-host', host: id, failureDomain: spot.domain ?? null, position };
  }
  const domain = index.domains.get(id);
  if (domain !== undefined && domain.parent !== spot.domain) {
    return { type: 'move-failure-domain', domain: id, parent: spot.domain ?? null, position };
  }
  const shape = layout.shapes.get(id);
  if (shape === undefined) return undefined;
  const before = toRelative(layout, spot.domain, shape.rect);
  return before.x === position.x && before.y === position.y
    ? undefined
    : { type: 'set-layout', placements: { [id]: placement(index, id, position) } };
}

function componentCommand(
  index: TopologyIndex,
  layout: Layout,
  id: string,
  { host, domain }: DropSpot,
  corner: Position,
): Command | undefined {
  if (host !== undefined) {
    return host === index.components.get(id)?.host
      ? undefined
      : planComponentMove(index, id, { host });
  }
  // The new host has a header above the row. Shift it up, so that the row stays under the pointer.
  const position = rounded(
    toRelative(layout, domain, { x: corner.x, y: corner.y - hostHeaderHeight }),
  );
  const at = hasPositions(index, layout, domain) ? { position } : {};
  return planComponentMove(index, id, { ...(domain && { failureDomain: domain }), ...at });
}

/** The containers in which this move places the shape manually. */
function containersOf(
  index: TopologyIndex,
  layout: Layout,
  id: string,
  { host, domain }: DropSpot,
): (string | undefined)[] {
  if (!index.components.has(id)) return [domain];
  return host === undefined && hasPositions(index, layout, domain) ? [domain] : [];
}

/**
 * Returns the command that moves selected shapes that are placed by hand with the arrow keys.
 * Undefined if none of them can be moved.
 */
export function nudgeCommand(
  index: TopologyIndex,
  layout: Layout,
  selection: ReadonlySet<string>,
  by: Position,
): Command | undefined {
  const placements: Record<string, Placement> = {};
  const containers: (string | undefined)[] = [];
  for (const id of selection) {
    const shape = layout.shapes.get(id);
    if (shape === undefined || shape.kind === 'component') continue;
    if (isLocked(index, id)) continue;
    if (domainChain(index, shape.parent).some((domain) => selection.has(domain.id))) continue;
    const at = toRelative(layout, shape.parent, shape.rect);
    placements[id] = placement(index, id, { x: at.x + by.x, y: at.y + by.y });
    containers.push(shape.parent);
  }
  if (Object.keys(placements).length === 0) return undefined;
  const pins = pinSiblings(index, layout, containers, new Set(Object.keys(placements)));
  return { type: 'set-layout', placements: { ...pins, ...placements } };
}

/** A placement at a point that keeps a stored size. */
function placement(index: TopologyIndex, id: string, { x, y }: Position): Placement {
  const { layout } = index.topology;
  return Object.hasOwn(layout, id) ? { ...layout[id], x, y } : { x, y };
}

function rounded({ x, y }: Position): Position {
  return { x: Math.round(x), y: Math.round(y) };
}
