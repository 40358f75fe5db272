import {
  listChanges,
  sortStructuralChangesFirst,
  type Change,
} from '../../../design/diff/list-changes.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { useDocument, useSession } from '../../platform/react/workspace.tsx';
import type { ShownComparison } from '../../store/comparison.ts';
import { comparisonIn } from '../../store/mode.ts';

export interface ComparedStates {
  readonly comparison: ShownComparison;
  /** The earlier state before any change was accepted. */
  readonly start: Topology;
  readonly before: Topology;
  readonly after: Topology;
  /** The changes that are not decided yet. */
  readonly changes: readonly Change[];
  /** Whether one side is the open design, so that a decision has an effect. */
  readonly canDecide: boolean;
}

/**
 * Caches the changes by earlier state, because the verdict line, the panel and the top bar all need
 * them.
 */
const lists = new WeakMap<Topology, { after: Topology; changes: readonly Change[] }>();

export function resolveComparison(comparison: ShownComparison, design: Topology): ComparedStates {
  const before = comparison.before.topology ?? design;
  const after = comparison.after.topology ?? design;
  const known = lists.get(before);
  const changes =
    known?.after === after ? known.changes : sortStructuralChangesFirst(listChanges(before, after));
  lists.set(before, { after, changes });
  const canDecide = comparison.before.topology === null || comparison.after.topology === null;
  const start = comparison.decided?.start ?? before;
  return { comparison, start, before, after, changes, canDecide };
}

/** The comparison on the canvas. Null if there is none. */
export function useComparedStates(): ComparedStates | null {
  const comparison = useSession(comparisonIn);
  const design = useDocument((state) => state.topology);
  return comparison && resolveComparison(comparison, design);
}
