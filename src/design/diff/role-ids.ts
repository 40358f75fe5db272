import { usedIds } from '../model/ids.ts';
import type { Topology } from '../model/topology.ts';
import { withLinkIdsOf } from './link-ids.ts';
import { withMappedIds } from './match-elements.ts';

/**
 * Gives each component of `design` the id that the same role on the same host has in `other`. A
 * sketch and a list of the same hosts number their hosts alike, but name their roles differently.
 */
export function withRoleIdsOf(design: Topology, other: Topology): Topology {
  const [own, taken] = [usedIds(design), usedIds(other)];
  const free = new Map(
    other.components.flatMap(({ id, kind, host }) =>
      own.has(id) ? [] : [[`${kind} ${host}`, id]],
    ),
  );
  const ids = new Map<string, string>();
  for (const { id, kind, host } of design.components) {
    const same = free.get(`${kind} ${host}`);
    if (same === undefined || taken.has(id)) continue;
    ids.set(id, same);
    free.delete(`${kind} ${host}`);
  }
  if (ids.size === 0) return design;
  return withLinkIdsOf(
    withMappedIds(design, (id) => ids.get(id) ?? id),
    other,
  );
}
