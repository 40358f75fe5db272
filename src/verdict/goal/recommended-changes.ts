import { evaluateChange, suggestChanges, type NextChange } from '../advice/next-changes.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { demandOf } from '../../design/model/demand.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { goalChangeId, mostGoalHosts, mostGoalZones, usualGoal } from './goal.ts';
import { stepsToGoal, type GoalStep, type StepLimits } from './steps.ts';

const texts = localizedTexts({ all: 'Reach the goal with {count} changes' });

/** Share of the progress for the way to the goal. */
const wayShare = 0.5;

/**
 * Suggests what to change in a design: first the way to its goal, if it does not survive what it
 * must, and then what else makes the API more available.
 */
export function* recommendedChanges(
  index: TopologyIndex,
): Generator<number, readonly NextChange[]> {
  const steps = yield* shared(0, wayToGoal(index));
  const others = yield* shared(wayShare, suggestChanges(index));
  if (steps === undefined || steps.length === 0) return others;
  const way = evaluateChange(index, wayOf(steps));
  if (way === undefined) return others;
  const same = JSON.stringify(way.commands);
  return [way, ...others.filter(({ commands }) => JSON.stringify(commands) !== same)];
}

/** The fewest changes with which a design reaches its goal, see {@link stepsToGoal}. */
export function wayToGoal(index: TopologyIndex): ReturnType<typeof stepsToGoal> {
  return stepsToGoal(demandOf(index.topology.checks), limitsFor(index), index);
}

/** One change that makes all steps. */
function wayOf(steps: readonly GoalStep[]): Pick<NextChange, 'id' | 'label' | 'commands'> {
  const [only, another] = steps;
  const commands = steps.flatMap(({ command }) =>
    command.type === 'batch' ? command.commands : [command],
  );
  const label =
    only !== undefined && another === undefined
      ? only.label
      : message(texts.all, { count: steps.length });
  return { id: goalChangeId, label, commands };
}

/** Changes may add a third zone, because no pair of zones survives the loss of either. */
function limitsFor({ topology }: TopologyIndex): StepLimits {
  const { kind } = demandOf(topology.checks);
  const zones = topology.failureDomains.filter((domain) => domain.kind === kind).length;
  return {
    mostHosts: mostGoalHosts,
    mostZones: Math.min(mostGoalZones, Math.max(zones, usualGoal.zones.length)),
  };
}

function* shared<Result>(from: number, work: Generator<number, Result>): Generator<number, Result> {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
    yield from + wayShare * value;
  }
}
