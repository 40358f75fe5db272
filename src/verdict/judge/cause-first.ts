import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Diagnostic } from '../diagnostics/diagnostic.ts';
import { judge } from './judge.ts';

/**
 * Moves the cause of the verdict to the front of `problems`. Its severity stays, and with that the
 * exit status of `check`.
 */
export function withCauseFirst(
  index: TopologyIndex,
  problems: readonly Diagnostic[],
): readonly Diagnostic[] {
  const { cause } = judge(index);
  const first = problems.find(
    ({ rule, targets, isGap }) => !isGap && rule === cause?.rule && targets[0].id === cause.about,
  );
  return first === undefined ? problems : [first, ...problems.filter((each) => each !== first)];
}
