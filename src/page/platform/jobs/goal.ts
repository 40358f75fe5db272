import { solveGoal, type GoalAnswer } from '../../../verdict/goal/answer.ts';
import type { Goal } from '../../../verdict/goal/goal.ts';

export function designsForGoal(goal: Goal): GoalAnswer {
  return solveGoal(goal);
}
