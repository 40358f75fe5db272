import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Diagnostic, Severity } from '../diagnostics/diagnostic.ts';
import { ruleById } from '../diagnostics/registry.ts';
import type { CheckResult } from '../diagnostics/run.ts';
import { judge } from './judge.ts';

/**
 * The problems that the page and `check` list with a colour. Values to fill in are not among them. A
 * waived problem is, while it is the cause of the verdict.
 */
export function colouredProblemsOf(
  index: TopologyIndex,
  { diagnostics, waived }: Pick<CheckResult, 'diagnostics' | 'waived'>,
): readonly Diagnostic[] {
  return withCauseFirst(index, [
    ...diagnostics.filter(({ isGap }) => !isGap),
    ...waived.filter((each) => isNamedCause(index, each)),
  ]);
}

/** Moves the `cause` of the verdict to the front of `problems`, and then the others that explain it. */
export function withCauseFirst(
  index: TopologyIndex,
  problems: readonly Diagnostic[],
): readonly Diagnostic[] {
  const rank = (each: Diagnostic): number =>
    isNamedCause(index, each) ? 0 : explainsVerdict(index, each) ? 1 : 2;
  return problems.toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Whether `problem` is a reason for the verdict's colour: its `cause`, or a warning or error that
 * restates a fatal loss of a red verdict.
 */
export function explainsVerdict(index: TopologyIndex, problem: Diagnostic): boolean {
  const { colour, fatal } = judge(index);
  const restatesFatalLoss =
    colour === 'red' &&
    problem.severity !== 'info' &&
    ruleById.get(problem.rule)?.restatesLoss === true &&
    problem.targets.some(({ id }) => fatal.includes(id));
  return restatesFatalLoss || isNamedCause(index, problem);
}

/**
 * The severity whose icon and colour show `problem`. A problem that explains the verdict has at
 * least the verdict's colour. Its own `severity` stays, because the verdict is computed from it.
 */
export function shownSeverityOf(index: TopologyIndex, problem: Diagnostic): Severity {
  if (problem.severity === 'error' || !explainsVerdict(index, problem)) return problem.severity;
  return judge(index).colour === 'red' ? 'error' : 'warning';
}

/** Whether `problem` is the `cause` of the verdict. */
function isNamedCause(index: TopologyIndex, { rule, targets, isGap }: Diagnostic): boolean {
  const { cause } = judge(index);
  return !isGap && rule === cause?.rule && targets[0].id === cause.about;
}
