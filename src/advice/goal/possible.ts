import type { OwnDowntime } from '../../verdict/analysis/exact/analysis.ts';
import { buildGoalDesign } from './build.ts';
import { downtimeOfTopology, exceedsDowntimeLimit } from './choose.ts';
import { mostGoalHosts, type Goal } from './goal.ts';
import type { GoalLayout } from './layout.ts';
import { survivingLayouts } from './survivors.ts';

/** The constraints of a goal that can be relaxed, the easiest to change first. */
export const goalParts = ['minutes', 'mostHosts', 'room', 'hosts', 'hostToo', 'zones'] as const;
export type GoalPart = (typeof goalParts)[number];

/** Returns the goal without the constraints in `given`. */
export function relaxedGoal(goal: Goal, given: readonly GoalPart[]): Goal {
  const { survive, zones } = goal;
  const isDropped = (demand: GoalPart): boolean => given.includes(demand);
  return {
    ...goal,
    mostMinutes: isDropped('minutes') ? Infinity : goal.mostMinutes,
    mostHosts: isDropped('mostHosts') ? mostGoalHosts : goal.mostHosts,
    zones: isDropped('room') ? zones.map((zone) => ({ ...zone, room: mostGoalHosts })) : zones,
    survive: {
      hosts: isDropped('hosts') ? 0 : survive.hosts,
      zones: isDropped('zones') ? 0 : survive.zones,
      hostToo: !isDropped('hostToo') && !isDropped('zones') && survive.hostToo,
    },
  };
}

/** Whether any design reaches a goal. */
export function isGoalReachable(goal: Goal): boolean {
  for (const { layout } of survivingLayouts(goal)) {
    if (
      goal.mostMinutes === Infinity ||
      !exceedsDowntimeLimit(goal, downtimeOfLayout(goal, layout))
    )
      return true;
  }
  return false;
}

export function downtimeOfLayout(goal: Goal, layout: GoalLayout): OwnDowntime | null {
  return downtimeOfTopology(buildGoalDesign(goal, layout));
}
