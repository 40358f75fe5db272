import { type Message, localizedTexts, message } from '../design/model/message.ts';
import { sameValue } from '../design/model/utils/same-value.ts';
import { asSentences } from '../verdict/statement/statement.ts';
import type { LossAcceptance } from './accept-loss.ts';
import type { Repair } from './advise.ts';

const texts = localizedTexts({ result: 'New verdict: {verdict}', both: '{one} {next}' });

type Described = Pick<Repair, 'moves' | 'cost' | 'verdict'>;

/** The cost of a repair and the verdict of its result, without the last full stop. */
export function describeRepairOutcome({ cost, verdict }: Described): Message {
  const next = message(texts.result, { verdict: verdict.sentence });
  return cost.length === 0 ? next : message(texts.both, { one: asSentences(cost), next });
}

/** Lists the steps of a repair, followed by its cost and the resulting verdict. */
export function describeRepair(repair: Described): Message {
  return message(texts.both, {
    one: asSentences(repair.moves),
    next: describeRepairOutcome(repair),
  });
}

/**
 * The label of a repair in a menu: all its steps, first those that `best` lacks. The short `label`
 * names only one step, which two repairs can share.
 */
export function labelAmongRepairs({ label, moves }: Repair, best?: Repair | null): Message {
  const isShared = (move: Message) => best?.moves.some((each) => sameValue(each, move)) === true;
  const steps = [...moves.filter((each) => !isShared(each)), ...moves.filter(isShared)];
  return moves.length > 1 ? asSentences(steps) : label;
}

/** The label of an acceptance, followed by the resulting verdict. */
export function describeAcceptance({ label, verdict }: LossAcceptance): Message {
  return describeRepair({ moves: [label], cost: [], verdict });
}

/** The ID of `repairInPlace`. */
export const inPlaceId = 'in-place';
/** The ID of `lossAcceptanceOf`. */
export const acceptLossId = 'accept-loss';

/** The ID of a repair by its rank: `goal`, `goal:2`. */
export function repairId(rank: number): string {
  return rank === 0 ? 'goal' : `goal:${rank + 1}`;
}
