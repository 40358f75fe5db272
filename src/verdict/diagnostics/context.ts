import { computeTolerance } from '../analysis/compute-tolerance.ts';
import { withoutConfigFaults } from '../conditions/stops.ts';
import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { survivalGoalOf, isSiteKind } from '../../design/model/requirements/survival-goal.ts';
import type { Facts, Rule, RuleContext } from './rule.ts';

export interface DiagnosticOptions {
  /** Today’s date, `YYYY-MM-DD`, for rules about the end of support. */
  readonly today?: string | undefined;
}

/**
 * Returns the input of the rules. The verdict is computed when a rule first needs it.
 */
export function ruleContext(index: TopologyIndex, options: DiagnosticOptions = {}): RuleContext {
  // Rules get the verdict without configuration faults. Each fault has its own rule, and must not
  // trigger the rules about redundancy too.
  const whole = withoutConfigFaults(index);
  const { survive, kind } = survivalGoalOf(index.topology.checks);
  return {
    index: indexWithoutAssumptions(index),
    design: index,
    verdict: () => computeTolerance(whole),
    today: options.today,
    mustSurvive: {
      host: survive.hosts > 0 || survive.zones > 0,
      zone: survive.zones > 0 && isSiteKind(kind),
    },
  };
}

/**
 * Returns `context` plus the values that the rule's `needs` compute for `element`. Undefined if one
 * is unknown.
 */
export function resolveRuleNeeds(
  { needs }: Rule,
  context: RuleContext,
  element: never,
): Facts | undefined {
  if (needs === undefined) return context as Facts;
  const facts: Record<string, unknown> = { ...context };
  for (const [name, fact] of Object.entries(needs)) {
    facts[name] = fact(context.index, element);
    if (facts[name] === undefined) return undefined;
  }
  return facts as Facts;
}
