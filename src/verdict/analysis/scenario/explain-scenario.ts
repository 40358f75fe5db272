import { isApiNameLost, lostServicesOn } from './explain/lost-services.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import {
  joinMessagesWith,
  localizedTexts,
  message,
  type Message,
} from '../../../design/model/message.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import type { ScenarioStep } from '../../../design/model/topology.ts';
import { vipHeldTwice } from '../describe-stop.ts';
import { describeState } from '../describe.ts';
import { vipFailovers, vipsKeptByHolder } from './explain/address-moves.ts';
import { describeConsequences, splitBrainVips } from './explain/consequences.ts';
import { interruptionsBetween } from './explain/interruptions.ts';
import { nameListMessage } from './explain/names.ts';
import { describeNodesWithoutApi } from './explain/node-proxies.ts';
import { recoveryDelays } from './explain/recoveries.ts';
import { describePartitionSide } from './explain/describe-partition-side.ts';
import { Situation } from './explain/situation.ts';
import type { ScenarioReport, ScenarioOutcome, SideOutcome } from './scenario-report.ts';
import { scenarioAfter } from './scenario-steps.ts';
import type { ApiState, Scenario, SideState } from '../verdict.ts';

const texts = localizedTexts({
  side: '{place}: {sentence}',
  sides: '{one} {next}',
  more: 'The partition has {count} more {count|side|sides}.',
  noName: 'Clients cannot resolve the API’s name, because no DNS servers are left.',
  twice: 'More than one host holds {addresses}.',
});

/** Maximum number of sides of a network partition that one sentence names. */
const mostSides = 4;

const intactSituation = memoizeWeak((index: TopologyIndex) => new Situation(index, { failed: [] }));

const worstFirst: readonly ApiState[] = ['unavailable', 'partial', 'degraded', 'available'];

/**
 * Explains a scenario: what clients on each side experience and why, which VIPs move, what else is
 * interrupted on the way from `before` (by default without failures), and the consequences.
 * Durations start at the failure. They come from the timers of the exported configs
 * (model/default-timers.ts) and are bounds for the configured programs, without delays of networks and
 * hosts. Never throws.
 *
 * `before` is treated as freshly started. Use {@link explainScenarioSteps} if earlier moves of VIPs matter.
 */
export function explainScenario(
  index: TopologyIndex,
  scenario: Scenario,
  before?: Scenario,
): ScenarioReport {
  const earlier = before === undefined ? intactSituation(index) : new Situation(index, before);
  return buildScenarioReport(earlier, new Situation(index, scenario, earlier));
}

/**
 * Explains the steps of a scenario in order, each from the situation that the previous ones left.
 */
export function* explainScenarioSteps(
  index: TopologyIndex,
  steps: readonly ScenarioStep[],
): Generator<ScenarioReport, void> {
  let before = intactSituation(index);
  for (const [at] of steps.entries()) {
    const now = new Situation(index, scenarioAfter(steps.slice(0, at + 1)), before);
    yield buildScenarioReport(before, now);
    before = now;
  }
}

/** {@link explainScenario} without the consequences, which take a third of the time with many nodes. */
export function explainScenarioOutcome(index: TopologyIndex, scenario: Scenario): ScenarioOutcome {
  return buildScenarioOutcome(
    intactSituation(index),
    new Situation(index, scenario, intactSituation(index)),
  );
}

function buildScenarioReport(earlier: Situation, now: Situation): ScenarioReport {
  const found = buildScenarioOutcome(earlier, now);
  const sides = found.sides.map((side) => ({
    ...side,
    consequences: describeConsequences(now, side),
  }));
  return { ...found, sides };
}

function buildScenarioOutcome(earlier: Situation, now: Situation): ScenarioOutcome {
  const { index } = now;
  const hasControllers = now.sides.some(({ controllers }) => controllers.controllerManager);
  const sides = now.sides.map((state): SideOutcome => {
    const place = describePartitionSide(now, state);
    const lostServices = lostServicesOn(now, state);
    const lacksApiName = state.api !== 'unavailable' && isApiNameLost(index, lostServices);
    const said = joinMessagesWith(texts.sides, [
      describeState(index, state),
      ...(lacksApiName ? [message(texts.noName)] : []),
      ...describeNodesWithoutApi(now, state),
    ]);
    return {
      state,
      place,
      sentence: place === null ? said : message(texts.side, { place, sentence: said }),
      lostServices,
      lacksApiName,
      hasNotReadyWorkers:
        state.api === 'unavailable' && hasControllers && hasRunningWorker(now, state),
      moves: vipFailovers(earlier, now, state),
      unmoved: vipsKeptByHolder(now, state),
      interruptions: [
        ...interruptionsBetween(earlier, now, state),
        ...recoveryDelays(earlier, now, state),
      ],
    };
  });
  const heldTwice = splitBrainVips(now).map(({ endpoint }) => endpoint);
  return {
    api: worstFirst.find((api) => sides.some(({ state }) => state.api === api)) ?? 'unavailable',
    sentence: summarySentence(index, sides, heldTwice),
    sides,
    heldTwice,
    returned: earlier.scenario.failed.filter((id) => !now.scenario.failed.includes(id)),
  };
}

function hasRunningWorker(now: Situation, { hosts }: SideState): boolean {
  return hosts
    .flatMap((host) => now.index.componentsOnHost.get(host) ?? [])
    .some(({ id, kind }) => kind === 'worker' && now.isRunning(id));
}

function summarySentence(
  index: TopologyIndex,
  sides: readonly SideOutcome[],
  heldTwice: readonly string[],
): Message {
  const parts = sides.slice(0, mostSides).map(({ sentence }) => sentence);
  const more = sides.length - parts.length;
  if (more > 0) parts.push(message(texts.more, { count: more }));
  const told = new Set(sides.map(({ state }) => vipHeldTwice(state)));
  const untold = heldTwice.filter((id) => !told.has(id));
  if (untold.length > 0) {
    parts.push(message(texts.twice, { addresses: nameListMessage(index, untold) }));
  }
  return joinMessagesWith(texts.sides, parts);
}
