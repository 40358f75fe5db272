import type { TopologyIndex } from '../../graph/topology-index.ts';
import { toRelative } from '../../layout/hit.ts';
import { layoutTopology, type Layout } from '../../layout/layout-topology.ts';
import { shapeGap } from '../../layout/metrics.ts';
import type { Position } from '../../layout/rect.ts';
import { hasId } from '../../model/ids.ts';
import { rootsOf, type CopiedPart } from '../../model/part.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { hasPositions, isArranged, pinSiblings, withPinned, type Container } from '../pin.ts';
import { copyPart, isEmptyPart } from './copy-part.ts';
import { nearestAllowedContainer } from './paste.ts';

/** Where to put a part. */
export interface PastePlace {
  /** For components whose host is not in the part. */
  readonly host?: string | undefined;
  readonly domain?: string | undefined;
  /**
   * Position of the upper left corner on the canvas. Without it, the part goes next to the drawing.
   */
  readonly point?: Position | undefined;
}

/**
 * Returns the edit that pastes a part at the pointer or next to the drawing.
 * @param cutFrom the design before the part was cut, if the part is pasted back into it
 */
export function planPaste(
  index: TopologyIndex,
  layout: Layout,
  part: CopiedPart,
  { host, domain, point }: PastePlace,
  cutFrom?: Topology,
): Command {
  const { bounds, shapes } = layout;
  const corner =
    point ??
    (shapes.size === 0 ? { x: 0, y: 0 } : { x: bounds.x + bounds.width + shapeGap, y: bounds.y });
  const containers: Record<string, string | null> = {};
  const positions: Record<string, Position> = {};
  for (const id of rootsOf(part)) {
    const container = containerFor(index, part, id, domain);
    containers[id] = container ?? null;
    const from = Object.hasOwn(part.topology.layout, id) ? part.topology.layout[id] : undefined;
    const free = hasPositions(index, layout, container);
    if (from === undefined || !free) continue;
    const at = toRelative(layout, container, { x: corner.x + from.x, y: corner.y + from.y });
    positions[id] = { x: Math.round(at.x), y: Math.round(at.y) };
  }
  return pinned(index, layout, {
    type: 'paste',
    verb: 'paste',
    part,
    containers,
    positions,
    ...(host !== undefined && { host }),
    cutFrom,
  });
}

/**
 * Returns the edit that duplicates the selection next to it, in the same container. Undefined if
 * nothing can be copied.
 */
export function planDuplicate(
  index: TopologyIndex,
  layout: Layout,
  selection: Iterable<string>,
): Command | undefined {
  const part = copyPart(index, layout, selection);
  if (isEmptyPart(part)) return undefined;
  const containers: Record<string, string | null> = {};
  const positions: Record<string, Position> = {};
  for (const id of rootsOf(part)) {
    const shape = layout.shapes.get(id);
    const container = shape?.parent;
    containers[id] = container ?? null;
    if (shape === undefined || !isArranged(index, layout, container)) continue;
    const { x, y, width } = shape.rect;
    const at = toRelative(layout, container, { x: x + width + shapeGap, y });
    positions[id] = { x: Math.round(at.x), y: Math.round(at.y) };
  }
  return pinned(index, layout, {
    type: 'paste',
    verb: 'duplicate',
    part,
    containers,
    positions,
  });
}

/** Returns the edit that adds a copy of a host or domain to a container, where the layout places it. */
export function planCopy(index: TopologyIndex, id: string, container: Container): Command {
  return {
    type: 'paste',
    verb: 'duplicate',
    part: copyPart(index, layoutTopology(index), [id]),
    containers: { [id]: container ?? null },
    positions: {},
  };
}

/** Returns the top-level shapes that a paste has added: new ones in no new container. */
export function pastedRoots(before: Topology, after: Topology): readonly string[] {
  const isNew = ({ id }: { readonly id: string }): boolean => !hasId(before, id);
  const stands = (container: string | undefined): boolean =>
    container === undefined || hasId(before, container);
  return [
    ...after.failureDomains.filter((each) => isNew(each) && stands(each.parent)),
    ...after.hosts.filter((each) => isNew(each) && stands(each.failureDomain)),
    ...after.endpoints.filter(isNew),
    ...after.components.filter((each) => isNew(each) && stands(each.host)),
  ].map(({ id }) => id);
}

function containerFor(
  index: TopologyIndex,
  part: CopiedPart,
  id: string,
  domain: string | undefined,
): Container {
  const { failureDomains, endpoints } = part.topology;
  if (endpoints.some((each) => each.id === id)) return undefined;
  const root = failureDomains.find((each) => each.id === id);
  return root === undefined ? domain : nearestAllowedContainer(index, root.kind, domain);
}

/** Also stores the positions of existing shapes in the containers where copies get a position. */
function pinned(
  index: TopologyIndex,
  layout: Layout,
  command: Extract<Command, { type: 'paste' }>,
): Command {
  const containers = Object.keys(command.positions).map(
    (id): Container => command.containers[id] ?? undefined,
  );
  return withPinned(index, command, pinSiblings(index, layout, containers, new Set()));
}
