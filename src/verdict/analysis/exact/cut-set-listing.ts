import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import type { CutSetGroup } from './analysis.ts';
import { mostDiagramEvents } from './availability.ts';
import { BddManager } from './bdd.ts';
import { Compiler } from './compile.ts';
import { groupCutSets } from './cut-set-groups.ts';
import { cutSetsOfFamily, type CutSetSource } from './cut-sets.ts';
import { failureEventsOf } from './events.ts';
import { MinimalSolutions } from './minimal-solutions.ts';
import { withinBudget } from './node-store.ts';

/** All minimal cut sets of a design, for browsing page by page. */
export interface CutSetListing {
  readonly countByOrder: readonly bigint[];
  /** Returns one page of the cut sets with `order` elements, as IDs, sorted lexicographically. */
  readonly sets: (order: number, skip: number, most: number) => readonly (readonly string[])[];
  /** Returns the same page as `sets`, with similar cut sets grouped. */
  readonly groups: (order: number, skip: number, most: number) => readonly CutSetGroup[];
}

/**
 * Computes all minimal cut sets of a design, so that reading a page of them is cheap. Null if the
 * diagram needs more than `mostNodes` nodes.
 */
export function listCutSets(index: TopologyIndex, mostNodes: number): CutSetListing | null {
  const plan = failureModelOf(index);
  const events = failureEventsOf(plan);
  const idOf = (event: number): string => events[event]!.id;
  if (events.length > mostDiagramEvents) return null;
  const source = withinBudget((): CutSetSource => {
    const bdds = new BddManager(mostNodes);
    const solutions = new MinimalSolutions(bdds, mostNodes);
    const root = new Compiler(bdds, plan, events).failureOf('api-writable');
    return cutSetsOfFamily(solutions, solutions.solve(root));
  });
  if (source === undefined) return null;
  const { countByOrder, ofOrder } = source;
  return {
    countByOrder,
    sets: (order, skip, most) => ofOrder(order, skip, most).map((set) => set.map(idOf)),
    groups: (order, skip, most) => groupCutSets(ofOrder(order, skip, most), idOf),
  };
}
