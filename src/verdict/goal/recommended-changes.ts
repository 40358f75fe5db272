import {
  evaluateChange,
  settingRepairs,
  suggestChanges,
  type NextChange,
} from '../advice/next-changes.ts';
import { repairFirst } from '../advice/repair-first.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import { sameValue } from '../../design/diff/same-value.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { demandOf } from '../../design/model/demand.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { listedUnknown } from '../../design/model/unknown.ts';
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
  if (repairFirst(index) !== undefined) return [];
  // Another design would only seem better, because it drops the wrong setting too.
  const repairs = settingRepairs(index).filter((each) => keepsAssumed(index, each));
  if (repairs.length > 0) return repairs;
  const goal = yield* shared(0, goalChange(index));
  const others = (yield* shared(wayShare, suggestChanges(index))).filter((each) =>
    keepsAssumed(index, each),
  );
  const way = goal && keepsAssumed(index, goal) ? goal : undefined;
  if (way === undefined) return others;
  const same = JSON.stringify(way.commands);
  return [way, ...others.filter(({ commands }) => JSON.stringify(commands) !== same)];
}

/** The way to the goal as one change, also if it is not recommended. */
export function* goalChange(index: TopologyIndex): Generator<number, NextChange | undefined> {
  const steps = yield* wayToGoal(index);
  return steps?.length ? evaluateChange(index, wayOf(steps)) : undefined;
}

/** Nobody can change or remove an element that an import only assumed. */
function keepsAssumed(
  { topology, elements }: TopologyIndex,
  { label, commands }: NextChange,
): boolean {
  const assumed = listedUnknown(topology).flatMap(({ fact, element = [] }) => {
    if (fact === 'invented') return element;
    if (fact !== 'etcd-placement') return [];
    return topology.components.flatMap(({ kind, id }) => (kind === 'etcd' ? id : []));
  });
  if (assumed.length === 0) return true;
  const applied = applyCommand(topology, { type: 'batch', label, commands });
  return (
    applied.ok &&
    assumed.every((id) =>
      sameValue(elements.get(id), indexTopology(applied.topology).elements.get(id)),
    )
  );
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
