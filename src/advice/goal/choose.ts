import { groupBy } from '../../design/model/utils/group-by.ts';
import type { Message } from '../../design/model/message.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { OwnDowntime } from '../../verdict/analysis/exact/analysis.ts';
import { availabilityOf } from '../../verdict/analysis/exact/availability.ts';
import type { Severity } from '../../verdict/diagnostics/diagnostic.ts';
import { fixAllSafe } from '../../verdict/diagnostics/fix.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { diagnosticTextsOf } from '../../verdict/diagnostics/render.ts';
import { judgeProblems } from '../../verdict/judge/problems.ts';
import type { SaidVerdict } from '../../verdict/statement/statement.ts';
import { buildGoalDesign } from './build.ts';
import { withBuildableParts } from './buildable.ts';
import type { Survival } from '../../design/model/requirements/survival-goal.ts';
import { hasRealHosts, type Goal } from './goal.ts';
import { hostTotal, sum, type GoalLayout } from './layout.ts';
import { toleranceOfLayout } from './survival.ts';
import { hasCloudBalancer, survivingLayouts, type Survivor } from './survivors.ts';
import { judge } from '../../verdict/judge/judge.ts';

/** A proposed design that meets the user's goal. */
export interface GoalChoice {
  readonly layout: GoalLayout;
  readonly design: Topology;
  readonly hosts: number;
  readonly survives: Survival;
  /** The expected downtime. Null if the analysis exceeded its budget. */
  readonly downtime: OwnDowntime | null;
  readonly verdict: SaidVerdict;
  /** The errors and warnings of this design, and the notes that matter for choosing it. */
  readonly problems: readonly RemainingProblem[];
  /** The advantages of this design over all earlier choices. Empty for the recommended one. */
  readonly offers: readonly GoalOffer[];
}

export interface RemainingProblem {
  readonly rule: string;
  readonly severity: Severity;
  readonly text: Message;
}

export const offers = ['fewer', 'hosts', 'zones', 'hostToo', 'shared', 'separate', 'etcd'] as const;
/**
 * The kinds of load balancing that need no shared subnet, and also serve clients outside the
 * cluster.
 */
const routedFronts = ['dns', 'dns-checked', 'outside'] as const;
export type GoalOffer = (typeof offers | typeof routedFronts)[number];

const mostChoices = 5;

/**
 * Returns the designs to propose for `goal`. The first is recommended: fewest problems, then fewest
 * hosts, then the simplest. Each further one needs an advantage over all earlier ones. Less
 * downtime alone is none, because it rests on assumed figures.
 */
export function chooseDesigns(goal: Goal): readonly GoalChoice[] {
  const candidates = [...survivingLayouts(goal)];
  const evaluateOnce = memoizeWeak((candidate: Survivor) => evaluateLayout(goal, candidate));
  const penalty = (choice: GoalChoice): number => penaltyOf(goal, choice);
  let best: GoalChoice | undefined;
  for (const candidate of candidates) {
    const choice = evaluateOnce(candidate);
    if (choice !== undefined && (best === undefined || penalty(choice) < penalty(best)))
      best = choice;
    if (best !== undefined && penalty(best) === 0) break;
  }
  const chosen = best === undefined ? [] : [best];
  for (const candidate of candidates) {
    if (best === undefined || chosen.length === mostChoices) break;
    const found = newAdvantages(chosen, candidate);
    const choice = found.length === 0 ? undefined : evaluateOnce(candidate);
    if (choice !== undefined) chosen.push({ ...choice, offers: found });
  }
  for (const front of best === undefined ? [] : routedFronts) {
    if (chosen.some(({ layout }) => layout.front === front)) continue;
    const smallest = candidates.find(({ layout }) => layout.front === front);
    const choice = smallest && evaluateOnce(smallest);
    if (choice !== undefined) chosen.push({ ...choice, offers: [front] });
  }
  return chosen;
}

/**
 * Builds the design of a layout, with its downtime, problems and verdict. Undefined if the downtime
 * exceeds the goal's limit.
 */
function evaluateLayout(goal: Goal, { size, layout }: Survivor): GoalChoice | undefined {
  const drawn = withBuildableParts(buildGoalDesign(goal, layout));
  // Skip the safe fixes if the user gave existing hosts, because a fix could rename them.
  const design = hasRealHosts(goal) ? drawn : fixAllSafe(drawn).topology;
  const downtime = downtimeOfTopology(design);
  if (exceedsDowntimeLimit(goal, downtime)) return undefined;
  const index = indexTopology(design);
  const found = judgeProblems(index).diagnostics.filter(
    ({ rule, severity }) =>
      severity !== 'info' || isClusterSizeRule(rule) || rule === 'lb/outside-clients',
  );
  const problems = [...groupBy(found, ({ rule }) => rule).values()].map(([first]) => ({
    rule: first.rule,
    severity: first.severity,
    text: diagnosticTextsOf(first).message,
  }));
  const verdict = judge(index);
  return {
    layout,
    design,
    hosts: hostTotal(size),
    survives: toleranceOfLayout(layout),
    downtime,
    verdict,
    problems,
    offers: [],
  };
}

const isClusterSizeRule = (rule: string): boolean => rule === 'sizing/stacked-large';

/** Rules that are ignored in the ranking if the goal asks for no redundancy. */
const noRedundancy: ReadonlySet<string> = new Set([
  'etcd/single-member',
  'control-plane/single-master',
]);

/**
 * Returns the penalty of a choice. Lower is better. An error outweighs the warnings, and a warning
 * the notes on size.
 */
function penaltyOf(goal: Goal, { problems, layout }: GoalChoice): number {
  const { survive } = goal;
  const weights = { error: 10_000, warning: 100, info: 1 };
  const isAccepted = (rule: string): boolean =>
    survive.hosts + survive.zones === 0 && noRedundancy.has(rule);
  return (
    Number(isOptInBalancing(goal, layout)) +
    sum(
      problems.map(({ rule, severity }) =>
        isAccepted(rule) || (severity === 'info' && !isClusterSizeRule(rule))
          ? 0
          : weights[severity],
      ),
    )
  );
}

/**
 * Whether this kind of load balancing is not recommended by default, as in `advise`: it does not
 * serve outside clients, or needs an extra service.
 */
function isOptInBalancing(goal: Goal, { front }: GoalLayout): boolean {
  if (front === 'outside') return !goal.ownBalancer && !hasCloudBalancer(goal);
  return front === 'node-proxy' || front === 'dns-checked';
}

export function downtimeOfTopology(design: Topology): OwnDowntime | null {
  return availabilityOf(indexTopology(design))?.own ?? null;
}

/** Whether the downtime exceeds the goal's limit. False if it rests on SLAs or guesses. */
export function exceedsDowntimeLimit({ mostMinutes }: Goal, downtime: OwnDowntime | null): boolean {
  return downtime !== null && downtime.isMeasured && downtime.minutesPerYear > mostMinutes;
}

function newAdvantages(
  chosen: readonly GoalChoice[],
  { size, layout }: Survivor,
): readonly GoalOffer[] {
  const survives = toleranceOfLayout(layout);
  const survivesMore = (of: 'hosts' | 'zones'): boolean =>
    chosen.every((choice) => survives[of] > choice.survives[of]);
  const isFirstChoiceWith = (test: (layout: GoalLayout) => boolean): boolean =>
    test(layout) && !chosen.some((choice) => test(choice.layout));
  const isNew: Readonly<Record<(typeof offers)[number], boolean>> = {
    fewer: chosen.every(({ hosts }) => hostTotal(size) < hosts),
    hosts: survivesMore('hosts'),
    zones: survivesMore('zones'),
    hostToo: survives.hostToo && !chosen.some((choice) => choice.survives.hostToo),
    // The first choice that balances requests. kube-vip does not count, because it sends all of
    // them to one master.
    shared: isFirstChoiceWith(({ front }) => front !== 'kube-vip' && front !== 'direct'),
    separate: isFirstChoiceWith(({ front }) => front === 'own-hosts'),
    etcd: isFirstChoiceWith(({ etcd }) => sum(etcd) > 0),
  };
  return offers.filter((offer) => isNew[offer]);
}
