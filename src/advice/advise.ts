import { ipFamily } from '../design/model/network/ip.ts';
import type { LabelledEdit } from '../design/commands/command.ts';
import { DesignDraft } from '../design/commands/draft.ts';
import type { FrontKind } from '../design/commands/layers/front.ts';
import { sameValue } from '../design/model/utils/same-value.ts';
import { apiEndpointOf } from '../design/graph/endpoint-target.ts';
import { lacksMastersOrEtcd } from '../design/graph/sketch.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import type { Demand } from '../design/model/requirements/survival-goal.ts';
import { isCloud } from '../design/model/network/environment.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { type Message, localizedTexts, message } from '../design/model/message.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import type { Diagnostic } from '../verdict/diagnostics/diagnostic.ts';
import type { SaidVerdict } from '../verdict/statement/statement.ts';
import {
  settingFixMoves,
  needsCorrectionFirst,
  isFixedByRepair,
  wiringStages,
  wiringProblemCount,
} from './corrections.ts';
import { acceptedDomainsOf, addsAcceptedKind } from './accepted-domains.ts';
import { costOfChange, countNewLocations, describeCost } from './cost.ts';
import { type RepairMove, type RepairStage, hostRepairStages, majorityMoves } from './moves.ts';
import { comparableDowntime, hasUnacceptableDrawback } from './never-traded.ts';
import { dependencyMoves, describeMovedDisks, withoutDependencies } from './dependencies.ts';
import { curingStepNumber } from './curing-step.ts';
import { disputedElements } from '../design/model/provenance/left-out.ts';
import { damagedClusterNotice } from './damaged-cluster-notice.ts';
import {
  type RepairAim,
  compareLexicographically,
  decisiveQuestionCount,
  demandGapOf,
  obstaclesOf,
  repairAimOf,
  shortfallOf,
} from './shortfall.ts';
import { settingEffectsOf, wordEffects } from './switches/describe-switch.ts';
import { blockerOf, judge } from '../verdict/judge/judge.ts';
import { problemsOf } from '../verdict/diagnostics/run.ts';

const texts = localizedTexts({
  several: '{first}, and {count} more {count|change|changes}',
  withLocations: '{label}, with {locations}',
});

/**
 * A set of edits that brings a design closer to the failure tolerance it needs. Plain data, so that
 * a Web Worker can send it.
 */
export interface Repair extends LabelledEdit {
  /** The label of each step, such as “Expand to 3 masters”. */
  readonly moves: readonly Message[];
  /** Clauses without full stops: “Adds lb02”, “Keeps 10.21.0.5”. */
  readonly cost: readonly Message[];
  /** The verdict of the repaired design. */
  readonly verdict: SaidVerdict;
  /** The kind of load balancing in front of the masters, if the repair sets one. */
  readonly front: FrontKind | undefined;
  readonly addsHosts: boolean;
  /** The locations that the repair adds: “1 new zone”. `label` names them too. */
  readonly newLocations: Message | undefined;
}

/** A candidate repair: its `steps` so far, and the design after them. */
interface Path {
  readonly index: TopologyIndex;
  readonly steps: readonly (RepairMove &
    LabelledEdit &
    Readonly<Record<'before' | 'after', TopologyIndex>>)[];
  /** Set on the result of `repairWithinAcceptance`. */
  readonly isWithinAcceptance?: true;
}

/**
 * Number of top-ranked candidate repairs on which the rules are run. The rules are slower than a
 * verdict.
 */
const mostChecked = 8;
const mostRepairs = 4;

const knownPaths = new WeakMap<TopologyIndex, readonly Path[]>();

/**
 * Returns the repairs of a design, the best first. If it adds hosts, the second is the best one
 * that survives as much and adds none. The others achieve as much as the best at a higher cost.
 * Empty if the design meets the demand without an error, or has no masters or no etcd. A damaged cluster
 * (see `damagedClusterNotice`) gets only the fixes of its faults.
 *
 * Yields its progress, 0 to 1, so that a Web Worker can cancel it.
 *
 * This is the only adviser. With `nextSketchStep`, it gives the main button of the verdict line,
 * which never raises the number of errors. If it repairs a cluster badly, add the cluster to
 * `src/testing/generators/imperfect-clusters/`, and correct a move or the ordering.
 *
 * @param demand the failures to survive. By default the design's goal, or any one host and any one
 * failure domain.
 */
export function* advise(
  index: TopologyIndex,
  demand?: Demand,
): Generator<number, readonly Repair[]> {
  const aim: RepairAim =
    demand === undefined
      ? repairAimOf(index)
      : { demands: [demand], wantsOddVoters: false, isGoal: true };
  const [best, ...others] = yield* demand === undefined
    ? cachedRepairPaths(index)
    : searchRepairPaths(index, aim);
  if (best === undefined) return [];
  const isAsTolerant = ({ index: after }: Path): boolean =>
    demandGapOf(after, aim) <= demandGapOf(best.index, aim) &&
    judge(after).likely === judge(best.index).likely &&
    obstaclesOf(after).length <= obstaclesOf(best.index).length;
  const withoutHosts = addsHosts(index, best.index)
    ? yield* withProgress(0.75, searchRepairPaths(index, { ...aim, addsNoHost: true }))
    : [];
  const second = withoutHosts.find(isAsTolerant);
  const rest = second
    ? [second, ...others.filter((each) => !isRedundantRepair(each, second))]
    : others;
  return [best, ...rest].map((path) => asRepair(index, path));
}

/** Runs `steps`, but yields `progress`, so that a second search does not set the progress back. */
function* withProgress<Result>(
  progress: number,
  steps: Generator<number, Result>,
): Generator<number, Result> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    yield progress;
  }
}

export function bestRepair(index: TopologyIndex): Repair | undefined {
  const [best] = runToEnd(cachedRepairPaths(index));
  return best && asRepair(index, best);
}

/**
 * The best repair within the drawn locations, if `bestRepair` needs a new one. It aims only at the
 * loss of any one host, which is all that two sites allow, and at an odd number of voters, so that
 * only one of the two is fatal.
 */
export function repairInPlace(index: TopologyIndex): Repair | undefined {
  const best = runToEnd(cachedRepairPaths(index)).find((each) => !each.isWithinAcceptance);
  if (best === undefined || countNewLocations(index, best.index) === undefined) return undefined;
  const demands: Demand[] = [{ kind: 'zone', survive: { hosts: 1, zones: 0, hostToo: false } }];
  const found = runToEnd(searchRepairPaths(index, { demands, wantsOddVoters: true })).find(
    (path) => countNewLocations(index, path.index) === undefined,
  );
  return found && asRepair(index, found);
}

function addsHosts(before: TopologyIndex, after: TopologyIndex): boolean {
  return after.topology.hosts.some(({ id }) => !before.hosts.has(id));
}

/**
 * Makes the fixes of structural problems agree with `bestRepair`. Each such problem gets the single
 * step of that repair that solves it, or the whole repair if no step is enough. It keeps its own
 * fix if that repair adds a location of an accepted kind.
 */
export function withRepairFixes(
  index: TopologyIndex,
  diagnostics: readonly Diagnostic[],
): readonly Diagnostic[] {
  const [best] = diagnostics.some(isFixedByRepair) ? runToEnd(cachedRepairPaths(index)) : [];
  if (best === undefined) return diagnostics;
  const singles = (best.steps.length > 1 ? best.steps : [])
    .flatMap((move) => appendMove({ index, steps: [] }, move) ?? [])
    .filter((path) => !hasUnacceptableDrawback(index, path.index));
  return diagnostics.map((problem) => {
    const isSame = ({ rule, messageId }: Diagnostic): boolean =>
      rule === problem.rule && messageId === problem.messageId;
    const path =
      isFixedByRepair(problem) &&
      [...singles, best].find((each) => !problemsOf(each.index).some(isSame));
    if (!path || (problem.fix && addsAcceptedKind(index, path.index))) return problem;
    const { label, commands } = asRepair(index, path);
    return { ...problem, fixable: true, fix: { kind: 'suggestion', label, commands } };
  });
}

function* cachedRepairPaths(index: TopologyIndex): Generator<number, readonly Path[]> {
  if (!knownPaths.has(index)) {
    const paths = yield* searchRepairPaths(index, repairAimOf(index));
    const within = paths[0] ? yield* repairWithinAcceptance(index, paths[0]) : [];
    knownPaths.set(index, [...within, ...paths]);
  }
  return knownPaths.get(index)!;
}

/**
 * A user who has accepted the loss of a zone has said that there is no further zone. If `best` adds
 * one to a red design, this returns the repair that ends the red without, if there is one.
 */
function* repairWithinAcceptance(index: TopologyIndex, best: Path): Generator<number, Path[]> {
  const isAllowed = (after: TopologyIndex): boolean => !addsAcceptedKind(index, after);
  if (isAllowed(best.index) || judge(index).colour !== 'red') return [];
  const { demands } = repairAimOf(index);
  const search = searchRepairPaths(index, { demands, wantsOddVoters: false }, isAllowed);
  const endsRed = ({ index: after }: Path): boolean =>
    judge(after).colour !== 'red' && !hasUnacceptableDrawback(index, after);
  const found =
    (yield* withProgress(0.75, search)).find(endsRed) ??
    majorityMoves(
      index,
      acceptedDomainsOf(index).map(({ id }) => id),
    )
      .flatMap((move) => appendMove({ index, steps: [] }, move) ?? [])
      .find(endsRed);
  return found ? [{ ...found, isWithinAcceptance: true }] : [];
}

function* searchRepairPaths(
  start: TopologyIndex,
  aim: RepairAim,
  isAllowed: (after: TopologyIndex) => boolean = () => true,
): Generator<number, readonly Path[]> {
  if (lacksMastersOrEtcd(start)) return [];
  const shortfallIn = memoizeWeak((index: TopologyIndex) => [
    Number(blockerOf(index) !== undefined),
    ...shortfallOf(index, aim),
    obstaclesOf(index).length,
  ]);
  const shortfall = ({ index }: Path): readonly number[] => shortfallIn(index);
  const isCloserToAim = (a: Path, b: Path): boolean =>
    compareLexicographically(shortfall(a), shortfall(b)) < 0;
  const isComplete = (path: Path): boolean => shortfall(path).every((each) => each === 0);
  const unchanged: Path = { index: start, steps: [] };
  if (isComplete(unchanged)) return [];
  const atBest = ({ index }: Path): Path => ({ index: withoutDependencies(index), steps: [] });
  const withCorrections = (path: Path): Path => {
    const now = atBest(path);
    for (const move of isComplete(now) ? [] : settingFixMoves(now.index)) {
      const longer = appendMove(path, move);
      if (longer !== undefined && isCloserToAim(atBest(longer), now))
        return withCorrections(longer);
    }
    return path;
  };
  // Correct wrong values, such as a duplicate address, first. Adding hosts could hide their effect,
  // but would leave them wrong.
  const first = needsCorrectionFirst(start) ? withCorrections(unchanged) : unchanged;
  const isFinal =
    damagedClusterNotice(start) !== undefined ||
    isComplete(atBest(first)) ||
    needsCorrectionFirst(first.index);
  const paths = yield* combineMoves(
    first,
    isFinal ? [] : [...wiringStages, ...hostRepairStages(start, aim)],
    isAllowed,
  );
  const cost = memoizeWeak(({ index }: Path) => costSortKey(start, index));
  const byRank = (a: Path, b: Path): number =>
    compareLexicographically([...shortfall(a), ...cost(a)], [...shortfall(b), ...cost(b)]);
  // Rank the many candidates without running all rules on each.
  const quickRank = memoizeWeak((path: Path) => [
    ...shortfallOf(withoutDependencies(path.index), aim),
    wiringProblemCount(path.index),
    ...cost(path),
  ]);
  for (const path of paths) {
    quickRank(path);
    yield 0.5;
  }
  const addsHostsInVain = ({ index }: Path): boolean =>
    addsHosts(start, index) &&
    (aim.addsNoHost === true || (aim.isGoal === true && demandGapOf(index, aim) > 0));
  const found: Path[] = [];
  const isWorthKeeping = (path: Path): boolean =>
    isCloserToAim(path, unchanged) &&
    !addsHostsInVain(path) &&
    !found.some((each) => isCloserToAim(each, path));
  // Always check the candidate with the most steps, too. It may rank low only because of a wrong
  // setting that `withCorrections` fixes.
  const longest = paths.reduce((a, b) => (b.steps.length > a.steps.length ? b : a));
  const promising = paths
    .filter(({ index }) => !(aim.addsNoHost && addsHosts(start, index)))
    .toSorted((a, b) => compareLexicographically(quickRank(a), quickRank(b)))
    .slice(0, mostChecked);
  for (const path of new Set([...promising, first, longest])) {
    const corrected = withCorrections(path);
    const whole = isWorthKeeping(atBest(corrected)) && withDependencyMoves(corrected, aim);
    if (whole && isWorthKeeping(whole) && !hasUnacceptableDrawback(start, whole.index))
      found.push(whole);
    yield 0.75;
  }
  const downtime = ({ index }: Path): number =>
    Number(comparableDowntime(index)?.toPrecision(6) ?? 0);
  return found
    .toSorted(
      (a, b) => byRank(a, b) || downtime(a) - downtime(b) || a.steps.length - b.steps.length,
    )
    .filter(
      (path, at, all) =>
        !all
          .slice(0, at)
          .some((better) => isCloserToAim(better, path) || isRedundantRepair(path, better)),
    )
    .slice(0, mostRepairs);
}

function withDependencyMoves(path: Path, aim: RepairAim): Path {
  return dependencyMoves(path.index, aim).reduce((now, move) => appendMove(now, move) ?? now, path);
}

/**
 * Returns every combination of at most one move from each stage. The search is not greedy, because
 * a half-done repair can look worse than none.
 */
function* combineMoves(
  first: Path,
  stages: readonly RepairStage[],
  isAllowed: (after: TopologyIndex) => boolean,
): Generator<number, readonly Path[]> {
  let paths = [first];
  for (const [at, stage] of stages.entries()) {
    const longer: Path[] = [];
    for (const path of paths) {
      longer.push(...stage(path.index).flatMap((move) => appendMove(path, move) ?? []));
      yield at / stages.length / 2;
    }
    paths = [...paths, ...longer.filter(({ index }) => isAllowed(index))];
  }
  return paths;
}

/**
 * Returns the sort key that ranks equally effective repairs by cost. Lower is better, and an
 * earlier number outweighs all later ones.
 */
function costSortKey(before: TopologyIndex, after: TopologyIndex): readonly number[] {
  const cost = costOfChange(before, after);
  return [
    decisiveQuestionCount(after),
    Number(cost.changesApiAddress),
    Number(
      isCloud(after.topology.cluster.environment) && apiEndpointOf(after)?.kind !== 'cloud-lb',
    ),
    cost.removed.length,
    cost.added.length,
    cost.newLocations.length,
    cost.moved.length,
    cost.programs,
  ];
}

/** Whether `path` contains all steps of `better`, or results in the same design. */
function isRedundantRepair(path: Path, better: Path): boolean {
  return (
    better.steps.every(({ label }) => path.steps.some((step) => sameValue(step.label, label))) ||
    sameValue(path.index.topology, better.index.topology)
  );
}

/**
 * Applies one more move to a candidate repair. Undefined if the move changes nothing, is
 * rejected, or changes one of the `disputedElements`.
 */
function appendMove({ index, steps }: Path, move: RepairMove): Path | undefined {
  const draft = new DesignDraft(index);
  const label = move.edit(draft);
  if (!sameValue(disputedElements(index.topology), disputedElements(draft.index.topology)))
    return undefined;
  const { commands } = draft;
  return (
    commands && {
      index: draft.index,
      steps: [...steps, { ...move, label, commands, before: index, after: draft.index }],
    }
  );
}

/** The properties whose change the steps or their cost name. */
const saidByCost = ['failureDomain', 'addresses', 'storage'];

/** If `endpoint` is an address, the cost already says whether the API keeps it. */
const settingsInCost = ({ topology }: TopologyIndex): string[] =>
  ipFamily(topology.cluster.endpoint) ? [...saidByCost, 'endpoint'] : saidByCost;

function asRepair(start: TopologyIndex, { index, steps }: Path): Repair {
  const moves = steps.map(({ label }) => label);
  const { label: first, namesNewLocations, ...cure } = steps[curingStepNumber(start, steps)]!;
  const label =
    moves.length > 1 ? message(texts.several, { first, count: moves.length - 1 }) : first;
  const locations = countNewLocations(start, index);
  const isNamed =
    namesNewLocations && sameValue(countNewLocations(cure.before, cure.after), locations);
  return {
    label: locations && !isNamed ? message(texts.withLocations, { label, locations }) : label,
    moves,
    commands: steps.flatMap(({ commands }) => commands),
    newLocations: locations,
    cost: [
      ...describeCost(start, index, moves),
      ...describeMovedDisks(start, index),
      ...wordEffects(settingEffectsOf(start, index, settingsInCost(start)), 'coming'),
    ],
    verdict: judge(index),
    addsHosts: addsHosts(start, index),
    front: steps.find(({ front }) => front !== undefined)?.front,
  };
}
