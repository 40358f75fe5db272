import { subtreeNestingProblem } from '../../../../design/commands/nesting.ts';
import { domainChain, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { type Layout, onlyRegion } from '../../../../design/layout/layout.ts';
import type { Position } from '../../../../design/layout/rect.ts';

/** Distance from its region at which a dragged zone leaves it, in canvas units. */
const leaving = 80;

/**
 * The domain that a dragged domain goes to: the innermost one at the pointer that can
 * contain it. Beside the others, for example left of the first zone, it stays among them.
 * @param hit the domain at the pointer
 */
export function domainAmong(
  index: TopologyIndex,
  layout: Layout,
  id: string,
  hit: string | undefined,
  { x, y }: Position,
): string | undefined {
  const room = domainChain(index, hit).find(
    (domain) => domain.id !== id && subtreeNestingProblem(index, id, domain.id) === undefined,
  );
  if (room !== undefined) return room.id;
  const home = index.domains.get(id)?.parent;
  const rect = layout.shapes.get(home ?? '')?.rect;
  if (home === undefined || rect === undefined) return undefined;
  const isNear =
    x > rect.x - leaving &&
    x < rect.x + rect.width + leaving &&
    y > rect.y - leaving &&
    y < rect.y + rect.height + leaving;
  return isNear || onlyRegion(index)?.id === home ? home : undefined;
}
