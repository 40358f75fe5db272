import {
  apiComponents,
  domainsOfKind,
  groupByDomain,
  outermostFirst,
} from '../design/graph/domains.ts';
import { hasOnlyInstallersProxy } from '../design/graph/endpoint-target.ts';
import { type TopologyIndex, votersOf } from '../design/graph/topology-index.ts';
import {
  type Demand,
  survivalGoalOf,
  isSiteKind,
} from '../design/model/requirements/survival-goal.ts';
import { isCloud } from '../design/model/network/environment.ts';
import type { FailureDomainKind } from '../design/model/topology.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { toleranceGapScore } from '../verdict/analysis/tolerance-gap-score.ts';
import { meetsToleranceDemand } from '../verdict/analysis/meets-demand.ts';
import { configFaultsOf, type Stop } from '../verdict/conditions/stops.ts';
import { describeSurvival } from '../verdict/statement/describe-survival.ts';
import { withLikelyAnswers } from '../verdict/statement/likely-answers.ts';
import type { Diagnostic } from '../verdict/diagnostics/diagnostic.ts';
import { problemsOf } from '../verdict/diagnostics/run.ts';

/** What a repair must achieve. */
export interface RepairAim {
  /** The failures to survive, one entry for each kind of failure domain, outermost first. */
  readonly demands: readonly Demand[];
  /**
   * Whether the repair must also make the number of etcd voters odd. Set only if all demands are
   * already met.
   */
  readonly wantsOddVoters: boolean;
  /** Set if `demands` is the user's goal. A repair may then add hosts only if it reaches the goal. */
  readonly isGoal?: true;
  readonly addsNoHost?: true;
}

/**
 * Returns the failures that a repaired design must survive. While the user's goal is not reached,
 * that is only the goal. Otherwise it includes any one host and any one failure domain.
 */
export function repairAimOf(index: TopologyIndex): RepairAim {
  const { checks } = index.topology;
  const stored = survivalGoalOf(checks);
  const likely = withLikelyAnswers(index);
  if (checks.goal !== undefined && !meetsToleranceDemand(stored, likely, computeTolerance(likely)))
    return { demands: [stored], wantsOddVoters: false, isGoal: true };
  const demands = outermostFirst.flatMap((kind): Demand[] => {
    const zones = Number(mustSurviveLossOf(index, kind));
    if (kind !== stored.kind)
      return zones === 0 ? [] : [{ kind, survive: { hosts: 0, zones, hostToo: false } }];
    const { survive } = stored;
    const least = { hosts: Math.max(1, survive.hosts), zones: Math.max(zones, survive.zones) };
    return [{ kind, survive: { ...survive, ...least } }];
  });
  const shortfall = shortfallOf(index, { demands, wantsOddVoters: false });
  return { demands, wantsOddVoters: shortfall.every((each) => each === 0) };
}

/**
 * Whether the design must survive the loss of one failure domain of `kind`. A design in a single
 * site need not, unless more zones are available, as in a cloud.
 */
function mustSurviveLossOf(index: TopologyIndex, kind: FailureDomainKind): boolean {
  const { groups } = groupByDomain(index, apiComponents(index), kind);
  if (groups.length !== 1 || !isSiteKind(kind)) return groups.length > 0;
  const { fatal, likely } = describeSurvival(index);
  // Count empty zones as available if the design fails, because its repair places new hosts there.
  const getsMore = likely !== 'survives' && domainsOfKind(index, kind).length > 1;
  const hasMore = kind === 'zone' && (getsMore || isCloud(index.topology.cluster.environment));
  return hasMore || groups.some(({ domain }) => fatal.includes(domain.id));
}

/**
 * Measures how far a design is from `aim`, as a sort key with the most serious deficit first. Open
 * questions get their likely answers. All numbers are 0 if the aim is met.
 */
export function shortfallOf(index: TopologyIndex, aim: RepairAim): readonly number[] {
  const { likely: state, fatal, losesRequests } = describeSurvival(index);
  const likely = withLikelyAnswers(index);
  const voters = index.topology.etcdClusters.map((cluster) => votersOf(index, cluster).length);
  return [
    Number(state === 'down'),
    demandGapOf(index, aim),
    // Count all single points of failure, because `demands` do not cover programs, devices and
    // storage.
    state === 'fails' ? 1 + fatal.length : 0,
    // Count the faults, so that fixing one of two is progress even if the verdict stays the same.
    configFaultsOf(likely).length,
    // The nodes survive with that proxy, but a repair also gives outside clients an endpoint.
    Number(hasOnlyInstallersProxy(likely)),
    Number(losesRequests),
    Number(aim.wantsOddVoters && voters.some((count) => count % 2 === 0)),
  ];
}

/** How far a design is from surviving the failures of `aim`. 0 if it does. */
export function demandGapOf(index: TopologyIndex, { demands }: RepairAim): number {
  const likely = withLikelyAnswers(index);
  return demands.reduce((sum, each) => sum + (toleranceGapScore(each, likely) ?? 0), 0);
}

/**
 * Returns the errors of a design, and other problems that block its installation.
 * It runs all rules, which takes longer than `shortfallOf`.
 */
export function obstaclesOf(index: TopologyIndex): readonly Diagnostic[] {
  return problemsOf(index).filter(({ severity, blocker }) => severity === 'error' || blocker);
}

/** The number of open questions on which the verdict depends. */
export function decisiveQuestionCount(index: TopologyIndex): number {
  const { state, facts } = describeSurvival(index);
  return state === 'depends' ? facts.length : 0;
}

/** The configuration fault because of which the API is down, or does not survive a loss. */
export function faultBehindLoss(index: TopologyIndex): Pick<Stop, 'rule'> | undefined {
  const { fault, likely } = describeSurvival(index);
  return likely === 'survives' ? undefined : fault;
}

/** Compares lists of numbers by their first difference. */
export function compareLexicographically(a: readonly number[], b: readonly number[]): number {
  return a.map((each, at) => each - (b[at] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
