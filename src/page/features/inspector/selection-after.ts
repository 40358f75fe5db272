import { pastedRoots } from '../../../design/commands/parts/plan-paste.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { existingIds } from '../../store/membership.ts';

/**
 * Returns the elements to select after a change of a layer: the selected ones that still exist. If
 * several components were selected, new ones of the same kinds are added.
 */
export function selectionAfter(
  before: Topology,
  after: Topology,
  ids: readonly string[],
): readonly string[] {
  const left = existingIds(after, ids);
  if (left.length === 0) return pastedRoots(before, after);
  const selected = after.components.filter(({ id }) => left.includes(id));
  if (selected.length < 2) return left;
  const kinds = new Set(selected.map(({ kind }) => kind));
  const known = new Set(before.components.map(({ id }) => id));
  const joined = after.components.filter(({ id, kind }) => kinds.has(kind) && !known.has(id));
  return [...left, ...joined.map(({ id }) => id)];
}
