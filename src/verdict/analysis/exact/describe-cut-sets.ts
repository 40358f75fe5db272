import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import {
  joinMessagesWith,
  localizedTexts,
  message,
  verbatim,
  type Localized,
  type Message,
} from '../../../design/model/message.ts';
import type { CutSetGroup, CutSetPart, Limit } from './analysis.ts';
import { distinctEventName } from './describe-event.ts';

const texts = localizedTexts({
  asDrawn: 'no failure needed: already down',
  or: '{one} or {next}',
  and: '{one} and {next}',
  // Lists go last in English ("a and one of b, c") and first in Chinese, where the quantity follows
  // the list. Otherwise the next part would look like one more item of the list.
  andLists: '{plain} and {lists}',
  allOf: 'all {choose} of {list}',
  oneOf: 'one of {list}',
  anyOf: 'any {choose} of {list}',
  block: '({list})',
  more: 'and {count} more',
});

const limitTexts: Readonly<Record<Limit, Localized>> = {
  'bdd-budget': { en: 'The design is too complex for an exact calculation.' },
  'cut-set-budget': { en: 'There are too many sets to list. Only the smallest are shown.' },
  'availability-budget': {
    en: 'Availability is unknown, because the calculation reached its limit.',
  },
};

/** Maximum number of names in a block, or of blocks in a part. Further ones are only counted. */
const mostNames = 6;
/** Maximum number of names joined as “a and b and c”. More become “all 5 of …”. */
const fewNames = 4;
const mostBlocks = 12;

/**
 * The sets of a group in words: "any 2 of etcd-1, etcd-2, etcd-3", "one of zone-a, master-1 and one
 * of zone-b, master-2".
 */
export function describeCutSetGroup(index: TopologyIndex, group: CutSetGroup): Message {
  if (group.parts.length === 0) return message(texts.asDrawn);
  const phrases = group.parts.flatMap((part) => describeCutSetPart(index, part));
  const joinPhrases = (among: readonly Phrase[]): Message =>
    joinMessagesWith(
      texts.and,
      among.map(({ text }) => text),
    );
  const lists = phrases.filter(({ list }) => list);
  const plain = phrases.filter(({ list }) => !list);
  return lists.length === 0 || plain.length === 0
    ? joinPhrases(phrases)
    : message(texts.andLists, { plain: joinPhrases(plain), lists: joinPhrases(lists) });
}

export function describeAnalysisLimit(limit: Limit): Message {
  return message(limitTexts[limit]);
}

interface Phrase {
  readonly text: Message;
  readonly list: boolean;
}

function describeCutSetPart(index: TopologyIndex, { choose, blocks }: CutSetPart): Phrase[] {
  const every = choose >= blocks.length;
  const single = blocks.every((block) => block.length === 1);
  if (every && !(single && choose > fewNames))
    return blocks.map((block) => describeOneOf(index, block));
  const shown = blocks.slice(0, mostBlocks).map((block) => {
    const names = joinMessagesWith(texts.or, truncatedEventNames(index, block));
    return block.length === 1 ? names : message(texts.block, { list: names });
  });
  const more = blocks.length - shown.length;
  const list = more > 0 ? [...shown, message(texts.more, { count: more })] : shown;
  const template = choose === 1 ? texts.oneOf : every ? texts.allOf : texts.anyOf;
  return [{ text: message(template, { choose, list }), list: true }];
}

/** Returns “one of a, b, c”, or only the name if the block has one element. */
function describeOneOf(index: TopologyIndex, block: readonly string[]): Phrase {
  const list = truncatedEventNames(index, block);
  return block.length === 1
    ? { text: verbatim(list), list: false }
    : { text: message(texts.oneOf, { list }), list: true };
}

function truncatedEventNames(index: TopologyIndex, ids: readonly string[]): readonly Message[] {
  // If only one name is left, it is shown instead of "1 more".
  const shown = ids.length <= mostNames + 1 ? ids : ids.slice(0, mostNames);
  const names = shown.map((id) => distinctEventName(index, id));
  const more = ids.length - shown.length;
  return more > 0 ? [...names, message(texts.more, { count: more })] : names;
}
