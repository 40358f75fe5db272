import { solveGoal, type GoalAnswer } from '../../../advice/goal/answer.ts';
import type { Goal } from '../../../advice/goal/goal.ts';

export function designsForGoal(goal: Goal): GoalAnswer {
  return solveGoal(goal);
}
