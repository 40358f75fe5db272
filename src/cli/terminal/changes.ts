import { changeSentences } from '../../design/diff/change-sentences.ts';
import {
  listChanges,
  sortStructuralChangesFirst,
  type Change,
} from '../../design/diff/list-changes.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { isRemoval, mostChanges } from '../edit/edit-answer.ts';

const more: Localized = { en: 'and {count} more {count|change|changes}' };

/** What Quorate records about its own questions and guesses. The verdict shows the effect. */
const bookkeeping = /^(?:layout|setting checks (?:unknown|leftOut)|property .* placeholders)$/;

/** The changes from one design to another, as sentences. Removals are listed beyond the limit. */
export function changeList(
  before: Topology,
  after: Topology,
  isWanted: (change: Change) => boolean = () => true,
): Message[] {
  const changes = sortStructuralChangesFirst(listChanges(before, after)).filter(
    (change) => !bookkeeping.test(change.key) && isWanted(change),
  );
  const shown = changes.filter((change, at) => at < mostChanges || isRemoval(change));
  const count = changes.length - shown.length;
  return [
    ...changeSentences(shown, before, after),
    ...(count > 0 ? [message(more, { count })] : []),
  ];
}
