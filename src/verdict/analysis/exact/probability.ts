import { no, yes, type Bdd, type BddManager } from './bdd.ts';
import type { PlannedEvent } from './events.ts';
import type { Importance } from './analysis.ts';

/** Probability that each node of a function is true. */
export interface Probabilities {
  readonly root: Bdd;
  /** The nodes of the diagram, children before their parents. */
  readonly nodes: Int32Array;
  /** Probability for each node, by node number. */
  readonly holds: Float64Array;
}

/**
 * Computes for each BDD node the probability that it is true. Sums only positive terms, so that a
 * tiny probability keeps its precision.
 */
export function computeProbabilities(
  bdds: BddManager,
  root: Bdd,
  events: readonly PlannedEvent[],
): Probabilities {
  const { event, low, high } = bdds.nodes;
  const nodes = bdds.nodesOf(root);
  const holds = new Float64Array(root + 2);
  holds[no] = 0;
  holds[yes] = 1;
  for (const node of nodes) {
    const { unavailability } = events[event[node]!]!;
    holds[node] = unavailability * holds[high[node]!]! + (1 - unavailability) * holds[low[node]!]!;
  }
  return { root, nodes, holds };
}

/**
 * Computes the Birnbaum importance (the derivative by the event's probability) and the
 * Fussell–Vesely importance of every event, in one pass up and one down. Most important first.
 * Equal ones keep their order.
 */
export function importanceOf(
  bdds: BddManager,
  { root, nodes, holds }: Probabilities,
  events: readonly PlannedEvent[],
): readonly Importance[] {
  const { event, low, high } = bdds.nodes;
  const reached = new Float64Array(root + 2);
  reached[root] = 1;
  const birnbaum = new Float64Array(events.length);
  for (let at = nodes.length - 1; at >= 0; at -= 1) {
    const node = nodes[at]!;
    const own = event[node]!;
    const { unavailability } = events[own]!;
    const [below, above] = [low[node]!, high[node]!];
    birnbaum[own]! += reached[node]! * (holds[above]! - holds[below]!);
    reached[below]! += reached[node]! * (1 - unavailability);
    reached[above]! += reached[node]! * unavailability;
  }
  const whole = holds[root]!;
  const all = events.map(({ id, unavailability }, at): Importance => {
    const share = whole > 0 ? (unavailability * birnbaum[at]!) / whole : 0;
    return { id, birnbaum: birnbaum[at]!, fussellVesely: share };
  });
  return all.toSorted((a, b) => b.fussellVesely - a.fussellVesely);
}
