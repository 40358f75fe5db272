import { nameOf } from '../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { errorsAmong, judgeProblems } from '../../verdict/judge/problems.ts';

const texts = localizedTexts({
  endpoint: 'the API has an endpoint',
  address: '{name} has an address',
  valid: '{name} has a valid address',
  validAll: 'all hosts have a valid address',
});

/**
 * Describes the first missing or invalid value, for the JSON field `once` of `analyze`, as in
 * “(once) api-vip has an address”.
 */
export function describeMissingValue(index: TopologyIndex): Message | undefined {
  const { diagnostics, gaps } = judgeProblems(index);
  const errors = errorsAmong([...gaps, ...diagnostics]);
  const namesWithError = (id: string): string[] =>
    errors.flatMap(({ rule, targets }) => (rule === id ? [nameOf(index, targets[0].id)] : []));
  const [vip] = namesWithError('lb/vip-missing');
  if (vip !== undefined) return message(texts.address, { name: vip });
  if (namesWithError('control-plane/no-endpoint').length > 0) return message(texts.endpoint);
  const [name, another] = namesWithError('network/ip-invalid');
  if (name === undefined) return undefined;
  return another === undefined ? message(texts.valid, { name }) : message(texts.validAll);
}
