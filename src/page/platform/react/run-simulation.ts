import type { PlayedScene } from '../../../verdict/analysis/scenario/played-scene.ts';
import { simulateScene } from '../../../verdict/analysis/scenario/simulate-scene.ts';
import {
  explainScenario,
  explainSteps,
} from '../../../verdict/analysis/scenario/explain-scenario.ts';
import { scenarioAfter } from '../../../verdict/analysis/scenario/scenario-steps.ts';
import type { ScenarioReport } from '../../../verdict/analysis/scenario/scenario-report.ts';
import { outcomeOf } from '../../../verdict/analysis/scenario/tell-failure.ts';
import type { ApiState, Scenario } from '../../../verdict/analysis/verdict.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Message } from '../../../design/model/message.ts';
import type { ScenarioStep } from '../../../design/model/topology.ts';
import type { Simulation } from '../../store/simulation.ts';

/** Effects of the simulated failures on the current design. */
export interface SimulationResult {
  readonly scenario: Scenario;
  readonly report: ScenarioReport;
  /** The effects on shapes and links. Computed on request. */
  readonly scene: () => PlayedScene;
}

/** What happens if one element fails, in plain words. */
export function failOnly(
  index: TopologyIndex,
  id: string,
): { readonly api: ApiState; readonly outcome: Message } {
  const { api, sides, sentence } = explainScenario(index, { failed: [id] });
  return { api, outcome: sides[0] === undefined ? sentence : outcomeOf(sides[0]) };
}

interface Remembered {
  readonly steps: readonly ScenarioStep[];
  /** The state before the first step, then the state after each step. */
  readonly played: readonly [SimulationResult, ...SimulationResult[]];
}

const newest = new WeakMap<TopologyIndex, Remembered>();

/**
 * Computes the effects of a simulation once for canvas and strip. Each step starts from the state
 * after the previous one, because not everything moves back: a VIP may stay where it went.
 */
export function runSimulation(
  index: TopologyIndex,
  { steps, cursor }: Simulation,
): SimulationResult {
  let known = newest.get(index);
  if (known?.steps !== steps) {
    known = { steps, played: playAll(index, steps) };
    newest.set(index, known);
  }
  return known.played[cursor] ?? known.played[0];
}

function playAll(
  index: TopologyIndex,
  steps: readonly ScenarioStep[],
): [SimulationResult, ...SimulationResult[]] {
  const led = (scenario: Scenario, report: ScenarioReport): SimulationResult => ({
    scenario,
    report,
    scene: () => simulateScene(index, scenario, report),
  });
  const intact: Scenario = { failed: [] };
  const played = [...explainSteps(index, steps)].map((report, at) =>
    led(scenarioAfter(steps.slice(0, at + 1)), report),
  );
  return [led(intact, explainScenario(index, intact)), ...played];
}
