import type { Topology } from '../../design/model/topology.ts';
import { buildGoalDesign } from './build.ts';
import { chooseDesigns, type GoalChoice } from './choose.ts';
import { hostsNeededHeading } from './describe.ts';
import type { Goal } from './goal.ts';
import { explainImpossibleGoal, type Impossible } from './explain-impossible-goal.ts';
import type { Message } from '../../design/model/message.ts';

/**
 * The designs that meet a goal, or the reason why none does. Plain data, so that a Web Worker can
 * send it.
 */
export interface GoalAnswer {
  readonly goal: Goal;
  readonly heading: Message;
  /** The designs that meet the goal, the recommended one first. */
  readonly choices: readonly GoalChoice[];
  readonly impossible: (Impossible & { readonly proof: Proof | undefined }) | undefined;
}

/**
 * An example that shows why a goal is impossible: the best attempt, and the ID of the zone whose
 * loss it does not survive.
 */
export interface Proof {
  readonly design: Topology;
  readonly failed: string;
}

export function solveGoal(goal: Goal): GoalAnswer {
  const choices = chooseDesigns(goal);
  const [recommended] = choices;
  if (recommended !== undefined) {
    return { goal, heading: hostsNeededHeading(recommended), choices, impossible: undefined };
  }
  // `explainImpossibleGoal` always has a reason if there is no design.
  const impossible = explainImpossibleGoal(goal)!;
  return {
    goal,
    heading: impossible.heading,
    choices,
    impossible: { ...impossible, proof: twoZoneCounterExample(goal, impossible) },
  };
}

/**
 * Returns a design with 2 + 1 masters, to show in a picture why two zones cannot survive a zone
 * failure. Undefined for other impossible goals.
 */
function twoZoneCounterExample(goal: Goal, { demands }: Impossible): Proof | undefined {
  if (goal.zones.length !== 2 || demands.join() !== 'zones') return undefined;
  const none = [0, 0];
  const layout = { front: 'kube-vip', masters: [2, 1], etcd: none, balancers: none } as const;
  const design = buildGoalDesign({ ...goal, environment: 'on-premises' }, layout);
  return { design, failed: design.failureDomains[0]!.id };
}
