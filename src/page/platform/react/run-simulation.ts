import { describeServicesDown } from '../../../verdict/analysis/scenario/explain/lost-services.ts';
import type { PlayedScene } from '../../../verdict/analysis/scenario/played-scene.ts';
import {
  explainScenario,
  explainScenarioSteps,
} from '../../../verdict/analysis/scenario/explain-scenario.ts';
import { scenarioAfter } from '../../../verdict/analysis/scenario/scenario-steps.ts';
import type { ScenarioReport } from '../../../verdict/analysis/scenario/scenario-report.ts';
import { apiStateClause } from '../../../verdict/analysis/scenario/tell-failure.ts';
import type { Scenario } from '../../../verdict/analysis/verdict.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Message } from '../../../design/model/message.ts';
import type { ScenarioStep } from '../../../design/model/topology.ts';
import type { Simulation } from '../../store/simulation.ts';
import { colouredFailureScene, judgeFailure } from '../../../verdict/statement/say-failure.ts';
import type { VerdictColour } from '../../../verdict/analysis/colour-of-states.ts';

/** Effects of the simulated failures on the current design. */
export interface SimulationResult {
  readonly scenario: Scenario;
  readonly report: ScenarioReport;
  /** The effects on shapes and links. Computed on request. */
  readonly scene: () => PlayedScene;
}

/** What happens if one element fails, in plain words. */
export interface SingleFailure {
  readonly colour: VerdictColour;
  readonly outcome: Message;
  /** A sentence that names the services which go down with it. */
  readonly services: Message | undefined;
}

export function simulateSingleFailure(index: TopologyIndex, id: string): SingleFailure {
  const scenario = { failed: [id] };
  const report = explainScenario(index, scenario);
  const { colour, qualify } = judgeFailure(index, { scenario, report });
  const [side] = report.sides;
  const outcome = side === undefined ? report.sentence : qualify(apiStateClause(side));
  return { colour, outcome, services: describeServicesDown(side?.lostServices ?? []) };
}

interface Remembered {
  readonly steps: readonly ScenarioStep[];
  /** The state before the first step, then the state after each step. */
  readonly played: readonly [SimulationResult, ...SimulationResult[]];
}

const newest = new WeakMap<TopologyIndex, Remembered>();

/**
 * The result at the simulation's `cursor`, cached for all callers. Each step starts from the state
 * after the previous one, because a restore does not undo everything: a VIP may stay on its new
 * holder.
 */
export function runSimulation(
  index: TopologyIndex,
  { steps, cursor }: Simulation,
): SimulationResult {
  let known = newest.get(index);
  if (known?.steps !== steps) {
    known = { steps, played: simulateSteps(index, steps) };
    newest.set(index, known);
  }
  return known.played[cursor] ?? known.played[0];
}

function simulateSteps(
  index: TopologyIndex,
  steps: readonly ScenarioStep[],
): [SimulationResult, ...SimulationResult[]] {
  const toResult = (scenario: Scenario, report: ScenarioReport): SimulationResult => {
    let scene: PlayedScene | undefined;
    return {
      scenario,
      report,
      scene: () => (scene ??= colouredFailureScene(index, { scenario, report })),
    };
  };
  const intact: Scenario = { failed: [] };
  const played = [...explainScenarioSteps(index, steps)].map((report, at) =>
    toResult(scenarioAfter(steps.slice(0, at + 1)), report),
  );
  return [toResult(intact, explainScenario(index, intact)), ...played];
}
