import { indexTopology } from '../../design/graph/topology-index.ts';
import { serviceWithId } from '../../design/services/services.ts';
import type { ExampleOf } from '../../verdict/analysis/scenario/scenario-report.ts';
import { scenarioAfter } from '../../verdict/analysis/scenario/scenario-steps.ts';
import type { Scenario } from '../../verdict/analysis/verdict.ts';
import { usedIds } from '../../design/model/ids.ts';
import type { SavedScenario, ScenarioStep, Topology } from '../../design/model/topology.ts';

/** A sequence of failures, simulated on the canvas. The design does not change. */
export interface Simulation {
  readonly steps: readonly ScenarioStep[];
  /** Number of steps that are in effect. Later ones can be reached with “Forward”. */
  readonly cursor: number;
  /** Id of the saved scenario that these steps were loaded from or saved to. */
  readonly saved: string | null;
  /** The first location of a partition, while the user chooses the second one. */
  readonly firstCutLocation: string | null;
  /** Set if the failed host was picked as an example of its role, as in “one master”. */
  readonly example?: ExampleOf | undefined;
}

/**
 * Locations of a partition: two that cannot reach each other, or one that is isolated from the
 * rest.
 */
export type CutPlaces = readonly [string] | readonly [string, string];

/** Starts a simulation with the given steps in effect. Without steps, everything works. */
export function beginSimulation(steps: readonly ScenarioStep[] = []): Simulation {
  return { steps, cursor: steps.length, saved: null, firstCutLocation: null };
}

/** Starts a simulation in which one element has failed. */
export function simulationWithFailure(id: string): Simulation {
  return simulationWithStep({ action: 'fail', targets: [id] });
}

export function simulationWithStep(step: ScenarioStep, example?: ExampleOf): Simulation {
  return { ...beginSimulation([step]), example };
}

/** Loads a saved scenario with all its steps in effect. */
export function loadScenario(topology: Topology, scenario: SavedScenario): Simulation {
  const loaded = { ...beginSimulation(scenario.steps), saved: scenario.id };
  return dropDeletedTargets(loaded, topology);
}

/** The failures and partitions that are in effect now. */
export function scenarioOf({ steps, cursor }: Simulation): Scenario {
  return scenarioAfter(steps.slice(0, cursor));
}

/** Fails a working element or restores a failed one. A repeated failure is a new step. */
export function toggleFailed(simulation: Simulation, id: string): Simulation {
  return toggleAllFailed(simulation, [id]);
}

/** Fails the elements that still run, in one step. If none does, restores all. */
export function toggleAllFailed(simulation: Simulation, ids: readonly string[]): Simulation {
  const failed = new Set(scenarioOf(simulation).failed);
  const running = ids.filter((id) => !failed.has(id));
  return appendScenarioStep(
    simulation,
    running.length > 0
      ? { action: 'fail', targets: running }
      : { action: 'restore', targets: [...ids] },
  );
}

/** Disconnects the locations, or connects them again. */
export function togglePartition(simulation: Simulation, places: CutPlaces): Simulation {
  const [first, second] = places;
  if (first === second) return { ...simulation, firstCutLocation: null };
  const cut = partitionBetween(scenarioOf(simulation), places);
  return appendScenarioStep(simulation, {
    action: cut === undefined ? 'cut' : 'join',
    targets: [...(cut ?? places)],
  });
}

/** The partition between exactly these locations, in any order. */
export function partitionBetween(
  { cuts = [] }: Scenario,
  places: CutPlaces,
): readonly string[] | undefined {
  return cuts.find(
    (cut) => cut.length === places.length && places.every((place) => cut.includes(place)),
  );
}

export function withFirstPartitionSide(simulation: Simulation, place: string | null): Simulation {
  return { ...simulation, firstCutLocation: place };
}

export function stepBack(simulation: Simulation): Simulation {
  return withCursor(simulation, simulation.cursor - 1);
}

export function stepForward(simulation: Simulation): Simulation {
  return withCursor(simulation, simulation.cursor + 1);
}

/**
 * Removes targets that are no longer in the design, for example after an undo, and steps without
 * any targets left. Returns the same object if nothing is missing.
 */
export function dropDeletedTargets(simulation: Simulation, topology: Topology): Simulation {
  const known = usedIds(topology);
  const exists = (target: string): boolean =>
    known.has(target.split(':', 1)[0] ?? '') ||
    serviceWithId(indexTopology(topology), target) !== undefined;
  const { firstCutLocation } = simulation;
  const lost = firstCutLocation !== null && !exists(firstCutLocation);
  const missing = simulation.steps.some(({ targets }) => !targets.every(exists));
  if (!missing) return lost ? withFirstPartitionSide(simulation, null) : simulation;
  let { cursor } = simulation;
  const steps = simulation.steps.flatMap((step, at): ScenarioStep[] => {
    const targets = step.targets.filter(exists);
    // If one side of a partition is missing, drop the step. Otherwise it would isolate the other
    // side.
    const whole = step.action === 'cut' || step.action === 'join';
    if (whole ? targets.length === step.targets.length : targets.length > 0) {
      return [targets.length === step.targets.length ? step : { ...step, targets }];
    }
    if (at < simulation.cursor) cursor -= 1;
    return [];
  });
  return {
    steps,
    cursor,
    saved: simulation.saved,
    firstCutLocation: lost ? null : firstCutLocation,
  };
}

function appendScenarioStep({ steps, cursor, saved }: Simulation, step: ScenarioStep): Simulation {
  return {
    steps: [...steps.slice(0, cursor), step],
    cursor: cursor + 1,
    saved,
    firstCutLocation: null,
  };
}

function withCursor(simulation: Simulation, cursor: number): Simulation {
  const bounded = Math.min(simulation.steps.length, Math.max(0, cursor));
  return { ...simulation, cursor: bounded, firstCutLocation: null };
}
