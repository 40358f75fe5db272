import type { Command } from '../../../../design/commands/command.ts';
import { copySelectedElements, isEmptyCopy } from '../../../../design/commands/parts/copy-part.ts';
import { withDeviceCopies } from '../../../../design/commands/parts/plan-paste.ts';
import { withoutDeviceCards } from '../../../../design/graph/device-cards.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Moved } from './spot.ts';

/**
 * Returns the command for a drop with the copy key held: the originals stay, and copies are added
 * to the location at the pointer.
 */
export function copyCommand(index: TopologyIndex, moved: readonly Moved[]): Command | undefined {
  // Refuses to copy a component onto its own host, which would then run it twice.
  if (moved.some(({ id, spot }) => spot.host !== undefined && spot.host === hostOf(index, id))) {
    return undefined;
  }
  const stored = withoutDeviceCards(index);
  const part = copySelectedElements(
    stored,
    moved.map(({ id }) => id),
  );
  const containers: Record<string, string | null> = {};
  let onto: string | undefined;
  for (const { id, spot } of moved) {
    const carrier = hostOf(index, id);
    // Unless it is dropped on a host, a copied component gets a copy of its host too.
    const root = carrier ?? id;
    if (carrier !== undefined) onto = spot.host;
    containers[root] = spot.domain ?? null;
  }
  const host = onto === undefined ? {} : { host: onto };
  return withDeviceCopies(
    stored.topology,
    isEmptyCopy(part) ? undefined : { type: 'paste', verb: 'duplicate', part, containers, ...host },
    new Map(moved.map(({ id, spot }) => [id, spot.domain])),
  );
}

function hostOf(index: TopologyIndex, id: string): string | undefined {
  return index.components.get(id)?.host;
}
