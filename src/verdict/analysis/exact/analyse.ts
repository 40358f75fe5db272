import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { failureModelOf, type FailureModel } from '../structure/failure-model.ts';
import { StructureFunction } from '../structure/structure-function.ts';
import {
  services,
  type Analysis,
  type CutSetGroup,
  type FailureEvent,
  type Limit,
} from './analysis.ts';
import { mostDiagramEvents, serviceAvailability } from './availability.ts';
import { BddManager } from './bdd.ts';
import { Compiler } from './compile.ts';
import { groupCutSets } from './cut-set-groups.ts';
import { cutSetsOfFamily, searchCutSets, type CutSetSource } from './cut-sets.ts';
import { failureEventsOf, type PlannedEvent } from './events.ts';
import { MinimalSolutions } from './minimal-solutions.ts';
import { withinBudget } from './node-store.ts';
import { importanceOf, computeProbabilities } from './probability.ts';

export interface AnalysisOptions {
  /** Largest number of nodes of a decision diagram. Each takes about 50 bytes. */
  readonly mostNodes?: number;
  /** Size of the largest cut sets to list, subject to {@link mostListed}. By default 6. */
  readonly maxOrder?: number;
  /**
   * Maximum number of minimal cut sets of one size to list. If there are more, they are only
   * counted.
   */
  readonly mostListed?: number;
}

/** Number of decision diagram nodes that the page and the command line allow. */
export const usualNodes = 2_000_000;

/** Work limit if a decision diagram exceeds the budget: number of structure parts to evaluate. */
const searchWork = 150_000_000;

const defaults = { mostNodes: usualNodes, maxOrder: 6, mostListed: 2_000 };

/**
 * Computes exactly what makes the API unavailable, and how likely that is. A generator that yields
 * the completed share (0 to 1), so that the caller can pause, show progress or stop between the
 * steps. Pure, and never throws, however broken the design. Results beyond the budget are omitted
 * or bounded, and `limits` names them.
 */
export function* analyseExactly(
  index: TopologyIndex,
  options: AnalysisOptions = {},
): Generator<number, Analysis> {
  const { mostNodes, maxOrder, mostListed } = { ...defaults, ...options };
  const plan = failureModelOf(index);
  const events = failureEventsOf(plan);
  const limits = new Set<Limit>();
  yield 0.05;

  const availability: Analysis['availability'][number][] = [];
  for (const service of services) {
    const known = serviceAvailability(plan, events, service, mostNodes);
    if (known === null) limits.add('availability-budget');
    availability.push(known);
    yield 0.05 + 0.1 * availability.length;
  }

  const diagram = yield* analyseWithBdd(plan, events, mostNodes);
  let source: CutSetSource;
  if (diagram === undefined) {
    limits.add('bdd-budget');
    source = yield* searchCutSetsWithinBudget(plan, events);
  } else if (diagram.source === undefined) {
    limits.add('cut-set-budget');
    source = yield* searchCutSetsWithinBudget(plan, events);
  } else source = diagram.source;
  yield 0.9;

  const fn = new StructureFunction(plan.structure);
  fn.run();
  return {
    available: fn.writable,
    events: events.map(plainEvent),
    availability,
    cutSets: { countByOrder: source.countByOrder, completeUpTo: source.completeUpTo },
    groups: rankedCutSetGroups(source, events, maxOrder, mostListed),
    importance: diagram?.importance ?? null,
    limits: [...limits],
  };
}

interface Diagram {
  readonly importance: Analysis['importance'];
  /** The minimal cut sets. Undefined if their diagram exceeds the node limit. */
  readonly source: CutSetSource | undefined;
}

function* analyseWithBdd(
  plan: FailureModel,
  events: readonly PlannedEvent[],
  mostNodes: number,
): Generator<number, Diagram | undefined> {
  if (events.length > mostDiagramEvents) return undefined;
  const bdds = new BddManager(mostNodes);
  const root = withinBudget(() => new Compiler(bdds, plan, events).failureOf('api-writable'));
  if (root === undefined) return undefined;
  yield 0.5;
  const importance = importanceOf(bdds, computeProbabilities(bdds, root, events), events);
  yield 0.6;
  const source = withinBudget(() => {
    const solutions = new MinimalSolutions(bdds, mostNodes);
    return cutSetsOfFamily(solutions, solutions.solve(root));
  });
  yield 0.8;
  return { importance, source };
}

function* searchCutSetsWithinBudget(
  plan: FailureModel,
  events: readonly PlannedEvent[],
): Generator<number, CutSetSource> {
  const fn = new StructureFunction(plan.structure);
  fn.run();
  // If the design is unavailable as drawn, its only minimal cut set is the empty set.
  if (!fn.writable) return { countByOrder: [], completeUpTo: null, ofOrder: () => [] };
  const search = searchCutSets(plan, events, ({ writable }) => !writable, searchWork);
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
    yield 0.6 + 0.3 * value;
  }
}

/** Copies an event without `kills` and `figure`, which only the analysis itself needs. */
function plainEvent({ id, kind, unavailability, overridden }: PlannedEvent): FailureEvent {
  return { id, kind, unavailability, overridden };
}

function rankedCutSetGroups(
  source: CutSetSource,
  events: readonly PlannedEvent[],
  maxOrder: number,
  mostListed: number,
): readonly CutSetGroup[] {
  const groups: CutSetGroup[] = [];
  const orders = Math.min(maxOrder, source.countByOrder.length);
  for (let order = 1; order <= orders; order += 1) {
    if (source.countByOrder[order - 1]! > BigInt(mostListed)) continue;
    const sets = source.ofOrder(order, 0, mostListed);
    const found = groupCutSets(sets, (event) => events[event]!.id);
    const weights = groupProbabilities(found, events);
    groups.push(...found.toSorted((a, b) => weights.get(b)! - weights.get(a)!));
  }
  return groups;
}

/**
 * Returns the approximate probability of each group of cut sets: that of its `example`, times its
 * `count`.
 */
function groupProbabilities(
  groups: readonly CutSetGroup[],
  events: readonly PlannedEvent[],
): ReadonlyMap<CutSetGroup, number> {
  const unavailability = new Map(events.map((event) => [event.id, event.unavailability]));
  return new Map(
    groups.map((group) => [
      group,
      group.count *
        group.example.reduce((product, id) => product * (unavailability.get(id) ?? 0), 1),
    ]),
  );
}
