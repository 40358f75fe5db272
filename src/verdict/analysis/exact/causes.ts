import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { failureModelOf, type FailureModel } from '../structure/failure-model.ts';
import { StructureFunction } from '../structure/structure-function.ts';
import { usualNodes } from './analyse.ts';
import { minutesPerYear, type OwnDowntime } from './analysis.ts';
import { mostDiagramEvents } from './availability.ts';
import { BddManager, no, yes, type Bdd } from './bdd.ts';
import { Compiler } from './compile.ts';
import { cutSetsOfFamily, type CutSet } from './cut-sets.ts';
import { elementOfEvent } from './describe-event.ts';
import { failureEventsOf, type PlannedEvent } from './events.ts';
import { MinimalSolutions } from './minimal-solutions.ts';
import { withinBudget } from './node-store.ts';
import { downtimeWithoutRegionOutage } from './own-downtime.ts';
import { computeProbabilities } from './probability.ts';

/** Ids of elements whose loss together stops the API. A host includes its programs. */
export type Combination = readonly string[];

export interface Cause<Kind> {
  readonly kind: Kind;
  readonly combinations: readonly Combination[];
  /** Minutes per year. An outage with several causes counts for the one with the fewest failures. */
  readonly minutes: number;
}

/**
 * The downtime of the API, split by cause. The minutes of `causes` and `otherMinutes` add up to
 * `downtime`.
 */
export interface DowntimeByCause<Kind> {
  readonly downtime: OwnDowntime;
  /** The causes, with the most minutes first. Empty if the API is down without a failure. */
  readonly causes: readonly Cause<Kind>[];
  /** Minutes per year of larger combinations, which are not listed. */
  readonly otherMinutes: number;
}

/**
 * The share of the downtime that may stay unexplained. Larger combinations of failures are listed
 * until less is left.
 */
const negligible = 0.01;
/** Maximum number of cut sets of one size to group into causes. More would be too slow. */
const mostSets = 30_000;

/**
 * Splits the downtime of the API by cause. Combinations of an equal kind are one cause. Null if the
 * design is too large for that.
 */
export function downtimeByCause<Kind>(
  index: TopologyIndex,
  kindOf: (combination: Combination) => Kind,
): DowntimeByCause<Kind> | null {
  const plan = failureModelOf(index);
  const events = failureEventsOf(plan);
  if (events.length > mostDiagramEvents) return null;
  return withinBudget(() => splitDowntime(plan, events, kindOf)) ?? null;
}

function splitDowntime<Kind>(
  plan: FailureModel,
  all: readonly PlannedEvent[],
  kindOf: (combination: Combination) => Kind,
): DowntimeByCause<Kind> {
  const bdds = new BddManager(usualNodes);
  const whole = new Compiler(bdds, plan, all).failureOf('api-writable');
  const downtime = downtimeWithoutRegionOutage(
    plan,
    all,
    computeProbabilities(bdds, whole, all).holds[whole]!,
  );
  const events = all.filter(({ id }) => id !== downtime.region);
  const minutesOf = (root: Bdd): number =>
    computeProbabilities(bdds, root, events).holds[root]! * minutesPerYear;
  let unexplained = new Compiler(bdds, plan, events).failureOf('api-writable');
  const solutions = new MinimalSolutions(bdds, usualNodes);
  const sets = cutSetsOfFamily(solutions, solutions.solve(unexplained));
  const losses = new Losses(plan, events, bdds);
  const causes = new Map<string, Cause<Kind>>();
  for (const [at, count] of sets.countByOrder.entries()) {
    const isExplained =
      causes.size > 0 && minutesOf(unexplained) < negligible * downtime.minutesPerYear;
    if (isExplained || count > mostSets) break;
    for (const combination of losses.addNewCombinations(sets.ofOrder(at + 1, 0, mostSets))) {
      const kind = kindOf(combination);
      const key = JSON.stringify(kind);
      const { combinations = [], minutes = 0 } = causes.get(key) ?? {};
      const happens = losses.allFail(combination);
      causes.set(key, {
        kind,
        combinations: [...combinations, combination],
        minutes: minutes + minutesOf(bdds.and(unexplained, happens)),
      });
      unexplained = bdds.ifThenElse(happens, no, unexplained);
    }
  }
  return {
    downtime,
    causes: [...causes.values()].toSorted((a, b) => b.minutes - a.minutes),
    otherMinutes: minutesOf(unexplained),
  };
}

/**
 * Simplifies cut sets for display: a failed program is replaced by its host, and redundant
 * combinations are dropped.
 */
class Losses {
  readonly #plan: FailureModel;
  readonly #events: readonly PlannedEvent[];
  readonly #bdds: BddManager;
  readonly #fn: StructureFunction;
  /**
   * For each event, the ID of the host that it happens on. An event without a host keeps its own
   * ID.
   */
  readonly #owners: readonly string[];
  readonly #found: Combination[] = [];

  constructor(plan: FailureModel, events: readonly PlannedEvent[], bdds: BddManager) {
    const { index } = plan;
    this.#plan = plan;
    this.#events = events;
    this.#bdds = bdds;
    this.#fn = new StructureFunction(plan.structure);
    this.#owners = events.map(({ id }) => {
      const host = index.components.get(elementOfEvent(index, id))?.host;
      return host !== undefined && index.hosts.has(host) ? host : id;
    });
  }

  /**
   * Converts cut sets to combinations, and returns those that contain no combination found earlier.
   */
  addNewCombinations(sets: readonly CutSet[]): readonly Combination[] {
    const known = this.#found.length;
    const lifted = sets.map((set) => ({
      ids: set.map((event) => this.#events[event]!.id),
      owners: [...new Set(set.map((event) => this.#owners[event]!))],
    }));
    for (const { ids, owners } of lifted.toSorted((a, b) => a.owners.length - b.owners.length)) {
      const isLost = (id: string): boolean => owners.includes(id) || ids.includes(id);
      if (this.#found.some((earlier) => earlier.every(isLost))) continue;
      // Name the hosts only if losing them is fatal too. A broken program that the health check
      // misses can do more harm than a lost host.
      this.#found.push(this.#isFatal(owners) ? owners : ids);
    }
    return this.#found.slice(known);
  }

  /**
   * Returns the BDD for “every element of `combination` has failed”. A host also counts as failed
   * if a program on it has.
   */
  allFail(combination: Combination): Bdd {
    const bdds = this.#bdds;
    const fails = (id: string): Bdd =>
      this.#events.reduceRight(
        (later, event, at) =>
          event.id === id || this.#owners[at] === id ? bdds.makeNode(at, later, yes) : later,
        no,
      );
    return combination.reduce((others, id) => bdds.and(others, fails(id)), yes);
  }

  #isFatal(ids: Combination): boolean {
    this.#fn.reset();
    for (const id of ids) this.#fn.fail(this.#plan.units.unitsFailingWith(id));
    this.#fn.run();
    return !this.#fn.writable;
  }
}
