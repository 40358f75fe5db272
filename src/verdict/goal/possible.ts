import type { OwnDowntime } from '../analysis/exact/analysis.ts';
import { buildGoalDesign } from './build.ts';
import { ownDowntimeOf, isTooLong } from './choose.ts';
import { mostGoalHosts, type Goal } from './goal.ts';
import type { GoalLayout } from './layout.ts';
import { survivingLayouts } from './survivors.ts';

/** The demands that can be given up, first those that are easiest to change. */
export const goalParts = ['minutes', 'mostHosts', 'room', 'hosts', 'hostToo', 'zones'] as const;
export type GoalPart = (typeof goalParts)[number];

/** The goal without some of its demands. */
export function relaxedGoal(goal: Goal, given: readonly GoalPart[]): Goal {
  const { survive, zones } = goal;
  const has = (demand: GoalPart): boolean => given.includes(demand);
  return {
    ...goal,
    mostMinutes: has('minutes') ? Infinity : goal.mostMinutes,
    mostHosts: has('mostHosts') ? mostGoalHosts : goal.mostHosts,
    zones: has('room') ? zones.map((zone) => ({ ...zone, room: mostGoalHosts })) : zones,
    survive: {
      hosts: has('hosts') ? 0 : survive.hosts,
      zones: has('zones') ? 0 : survive.zones,
      hostToo: !has('hostToo') && !has('zones') && survive.hostToo,
    },
  };
}

/** Whether any design reaches a goal. */
export function isPossible(goal: Goal): boolean {
  for (const { layout } of survivingLayouts(goal)) {
    if (goal.mostMinutes === Infinity || !isTooLong(goal, downtimeOfLayout(goal, layout)))
      return true;
  }
  return false;
}

export function downtimeOfLayout(goal: Goal, layout: GoalLayout): OwnDowntime | null {
  return ownDowntimeOf(buildGoalDesign(goal, layout));
}
