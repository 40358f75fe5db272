import { localizedTexts } from '../model/message.ts';
import { oncePerPart } from '../model/once-per-part.ts';
import type { Topology } from '../model/topology.ts';
import { refuse } from './definition.ts';
import { storedPlacement } from './edit.ts';
import { nameInLabel } from './references.ts';

const texts = localizedTexts({
  locked: '{name} is locked and cannot be moved or deleted. To unlock it, select it and press L.',
});

const lockedIn = oncePerPart((layout: Topology['layout']) =>
  Object.keys(layout).filter((id) => layout[id]?.locked === true),
);

/** Ids of the locked shapes. */
export function lockedIds({ layout }: Topology): readonly string[] {
  return lockedIn(layout);
}

/**
 * Returns those of the ids that cannot be deleted: locked shapes, and domains that contain one,
 * because it would have to move.
 */
export function undeletableIds(topology: Topology, ids: Iterable<string>): ReadonlySet<string> {
  const containers = containersOf(topology);
  const holding = new Set<string>();
  for (const id of lockedIds(topology)) {
    let at: string | undefined = id;
    for (; at !== undefined && !holding.has(at); at = containers.get(at)) holding.add(at);
  }
  return new Set(Array.from(ids).filter((id) => holding.has(id)));
}

/** Rejects an edit that removes or moves a locked shape, unless the same edit unlocks it. */
export function refuseMovedLocks(before: Topology, after: Topology): void {
  const locked = lockedIds(before);
  if (locked.length === 0 || hasSameLayout(before, after)) return;
  const [from, to] = [containersOf(before), containersOf(after)];
  for (const id of locked) {
    const [old, now] = [storedPlacement(before, id), storedPlacement(after, id)];
    const stands =
      now !== undefined &&
      from.get(id) === to.get(id) &&
      (now.locked !== true ||
        (['x', 'y', 'width', 'height'] as const).every((side) => now[side] === old?.[side]));
    if (!stands) refuse(texts.locked, { name: nameInLabel(before, id) });
  }
}

/** Whether an edit has changed nothing that affects the positions of shapes. */
function hasSameLayout(before: Topology, after: Topology): boolean {
  return (
    before.layout === after.layout &&
    before.hosts === after.hosts &&
    before.failureDomains === after.failureDomains
  );
}

/** Maps each host and domain to the domain that contains it. */
function containersOf({ hosts, failureDomains }: Topology): ReadonlyMap<string, string> {
  return new Map([
    ...hosts.flatMap(({ id, failureDomain }) =>
      failureDomain === undefined ? [] : [[id, failureDomain] as const],
    ),
    ...failureDomains.flatMap(({ id, parent }) =>
      parent === undefined ? [] : [[id, parent] as const],
    ),
  ]);
}
