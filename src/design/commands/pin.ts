import { commandLabel } from './describe-command.ts';
import type { Command } from './command.ts';
import { placementOf } from './current-places.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import type { Layout, Shape } from '../layout/layout-topology.ts';
import type { Placement } from '../model/topology.ts';

/** A container of shapes: a domain, or undefined for the canvas. */
export type Container = string | undefined;

function siblingsIn(layout: Layout, container: Container): Shape[] {
  return Array.from(layout.shapes.values()).filter(
    ({ kind, parent }) => kind !== 'component' && parent === container,
  );
}

/** Whether the user has placed any shape in the container. */
export function isArranged(index: TopologyIndex, layout: Layout, container: Container): boolean {
  return siblingsIn(layout, container).some(({ id }) => isPlaced(index, id));
}

/** Whether a new shape in the container gets a position, instead of its place in the table. */
export function hasPositions(index: TopologyIndex, layout: Layout, container: Container): boolean {
  return !layout.isTable && (container === undefined || isArranged(index, layout, container));
}

function isPlaced(index: TopologyIndex, id: string): boolean {
  return Object.hasOwn(index.topology.layout, id);
}

/**
 * Returns the current positions of the shapes in some containers that have no stored placement. The
 * automatic layout puts such shapes after the placed ones, so without this they would move as soon
 * as the user places one shape.
 */
export function pinSiblings(
  index: TopologyIndex,
  layout: Layout,
  containers: readonly Container[],
  except: ReadonlySet<string>,
): Record<string, Placement> {
  const placements: Record<string, Placement> = {};
  for (const container of new Set(containers)) {
    for (const shape of siblingsIn(layout, container)) {
      if (except.has(shape.id) || isPlaced(index, shape.id)) continue;
      placements[shape.id] = placementOf(layout, shape);
    }
  }
  return placements;
}

/** Adds these placements to an edit, which keeps its own label. */
export function withPinned(
  index: TopologyIndex,
  command: Command,
  placements: Readonly<Record<string, Placement>>,
): Command {
  if (Object.keys(placements).length === 0) return command;
  if (command.type === 'set-layout') {
    return { ...command, placements: { ...placements, ...command.placements } };
  }
  return {
    type: 'batch',
    label: commandLabel(index.topology, command),
    commands: [{ type: 'set-layout', placements }, command],
  };
}
