import { answerTo, type GoalAnswer } from '../../../verdict/goal/answer.ts';
import type { Goal } from '../../../verdict/goal/goal.ts';
import { wayToGoal } from '../../../verdict/goal/recommended-changes.ts';
import type { GoalStep } from '../../../verdict/goal/steps.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';

export function designsForGoal(goal: Goal): GoalAnswer {
  return answerTo(goal);
}

/** The changes with which a design reaches its goal. Null if there is no short way. */
export function* changesToGoal(topology: Topology): Generator<number, readonly GoalStep[] | null> {
  return (yield* wayToGoal(indexTopology(topology))) ?? null;
}
