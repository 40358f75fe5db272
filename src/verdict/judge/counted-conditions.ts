import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage, type Message } from '../../design/model/message.ts';
import { unnamedConditionsOf } from '../statement/describe-survival.ts';
import { judge } from './judge.ts';

/** The conditions behind the verdict's “and 2 other assumptions hold”. */
export function countedConditionsOf(index: TopologyIndex): readonly Message[] {
  const said = judge(index);
  // An error can replace the sentence that has the condition.
  const isShown =
    said.condition !== undefined &&
    renderMessage(said.sentence, 'en').includes(renderMessage(said.condition, 'en'));
  return isShown ? unnamedConditionsOf(index, said) : [];
}
