import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { judge } from '../verdict/judge/judge.ts';
import { withLikelyAnswers } from '../verdict/statement/likely-answers.ts';

/**
 * Returns the index of the first step that removes a cause of the loss in the verdict, or else 0.
 * The button beside “Fails if lb01 is lost” then begins with the load balancers.
 */
export function curingStepNumber(
  start: TopologyIndex,
  steps: readonly { readonly after: TopologyIndex }[],
): number {
  if (steps.length < 2) return 0;
  const [lost] = judge(start).ids;
  const causesIn = (index: TopologyIndex) =>
    computeTolerance(withLikelyAnswers(index)).single.find(({ id }) => id === lost)?.state.causes ??
    [];
  const causes = causesIn(start);
  const cure = steps.findIndex(({ after }) =>
    causes.some((each) => !causesIn(after).includes(each)),
  );
  return Math.max(0, cure);
}
