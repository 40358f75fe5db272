import type { Command } from '../../../../design/commands/command.ts';
import { copyPart, isEmptyPart } from '../../../../design/commands/parts/copy-part.ts';
import { isArranged, pinSiblings, withPinned } from '../../../../design/commands/pin.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { toRelative } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import { hostHeaderHeight } from '../../../../design/layout/metrics.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import type { Moved } from './spot.ts';

/**
 * Returns the command for a drop with the copy key held: the originals stay, and copies are added
 * at the drop position.
 */
export function copyCommand(
  index: TopologyIndex,
  layout: Layout,
  moved: readonly Moved[],
): Command | undefined {
  // A copy on the same host would duplicate the component there.
  if (moved.some(({ id, spot }) => spot.host !== undefined && spot.host === hostOf(index, id))) {
    return undefined;
  }
  const part = copyPart(
    index,
    layout,
    moved.map(({ id }) => id),
  );
  if (isEmptyPart(part)) return undefined;
  const containers: Record<string, string | null> = {};
  const positions: Record<string, Position> = {};
  let onto: string | undefined;
  for (const { id, spot, corner } of moved) {
    const carrier = hostOf(index, id);
    // Unless it is dropped on a host, a copied component gets a copy of its host too.
    const root = carrier ?? id;
    if (carrier !== undefined) onto = spot.host;
    containers[root] = spot.domain ?? null;
    if (layout.isTable) continue;
    if (carrier !== undefined && !isArranged(index, layout, spot.domain)) continue;
    const y = carrier === undefined ? corner.y : corner.y - hostHeaderHeight;
    const at = toRelative(layout, spot.domain, { x: corner.x, y });
    positions[root] = { x: Math.round(at.x), y: Math.round(at.y) };
  }
  const placed = Object.keys(positions).map((id) => containers[id] ?? undefined);
  return withPinned(
    index,
    {
      type: 'paste',
      verb: 'duplicate',
      part,
      containers,
      positions,
      ...(onto !== undefined && { host: onto }),
    },
    pinSiblings(index, layout, placed, new Set()),
  );
}

function hostOf(index: TopologyIndex, id: string): string | undefined {
  return index.components.get(id)?.host;
}
