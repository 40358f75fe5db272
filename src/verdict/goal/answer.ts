import type { Topology } from '../../design/model/topology.ts';
import { buildGoalDesign } from './build.ts';
import { chooseDesigns, type GoalChoice } from './choose.ts';
import { headingOf } from './describe.ts';
import type { Goal } from './goal.ts';
import { whyImpossible, type Impossible } from './why-impossible.ts';
import type { Message } from '../../design/model/message.ts';

/** The answer to a goal: designs, or the reason why there is none. Plain data for a worker. */
export interface GoalAnswer {
  readonly goal: Goal;
  readonly heading: Message;
  /** The recommended design first. */
  readonly choices: readonly GoalChoice[];
  readonly impossible: (Impossible & { readonly proof: Proof | undefined }) | undefined;
}

/** A design that comes closest, and the zone that it does not survive. */
export interface Proof {
  readonly design: Topology;
  readonly failed: string;
}

export function answerTo(goal: Goal): GoalAnswer {
  const choices = chooseDesigns(goal);
  const [recommended] = choices;
  if (recommended !== undefined) {
    return { goal, heading: headingOf(recommended), choices, impossible: undefined };
  }
  // Either there is a design, or a reason why there is none.
  const impossible = whyImpossible(goal)!;
  return {
    goal,
    heading: impossible.heading,
    choices,
    impossible: { ...impossible, proof: proofFor(goal, impossible) },
  };
}

/** With two zones, a picture says more than the reason. */
function proofFor(goal: Goal, { demands }: Impossible): Proof | undefined {
  if (goal.zones.length !== 2 || demands.join() !== 'zones') return undefined;
  const none = [0, 0];
  const layout = { front: 'kube-vip', masters: [2, 1], etcd: none, balancers: none } as const;
  const design = buildGoalDesign({ ...goal, environment: 'on-premises' }, layout);
  return { design, failed: design.failureDomains[0]!.id };
}
