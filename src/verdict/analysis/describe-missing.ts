import type { MissingValue } from '../conditions/missing.ts';
import { nameOf } from '../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { describeRefusal } from './describe-refusal.ts';
import type { Verdict } from './verdict.ts';

const texts = localizedTexts({
  holds: 'This holds once {missing}.',
  endpoint: 'the API has an endpoint',
  address: '{name} has an address',
  valid: '{name} has a valid address',
  validAll: 'all hosts have a valid address',
});

/** Says what has to be chosen, as a condition: “once api-vip has an address”. */
export function describeMissing(index: TopologyIndex, { rule, about }: MissingValue): Message {
  if (rule === 'control-plane/no-endpoint') return message(texts.endpoint);
  if (about.length > 1 && rule === 'network/ip-invalid') {
    return message(texts.validAll);
  }
  const text = rule === 'network/ip-invalid' ? texts.valid : texts.address;
  return message(text, { name: nameOf(index, about[0]) });
}

/** Why the cluster cannot be installed as it is. Undefined if it can. */
export function describeObstacle(
  index: TopologyIndex,
  { refusal, missing }: { readonly [Key in 'refusal' | 'missing']?: Verdict[Key] | undefined },
): Message | undefined {
  if (refusal !== undefined) return describeRefusal(refusal);
  return missing && message(texts.holds, { missing: describeMissing(index, missing) });
}
