import { changeSentences } from '../../design/diff/change-sentences.ts';
import {
  listChanges,
  sortStructuralChangesFirst,
  type Change,
} from '../../design/diff/list-changes.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { isRemoval, mostChanges } from '../edit/edit-answer.ts';

const texts = localizedTexts({
  more: 'and {count} more {count|change|changes}',
  moreWithRemovals: '{more}, including {count} {count|removal|removals}',
  renamed: 'Renamed {count} hosts, such as {before} to {after}',
  readdressed: 'Changed the addresses of {count} hosts, such as {name} from {before} to {after}',
});

/** If more hosts are renamed or get other addresses, they share one line. */
const mostHostLines = 10;

/** What Quorate records about its own questions and guesses. The verdict shows the effect. */
const bookkeeping = /^(?:layout|setting checks (?:unknown|leftOut)|property .* placeholders)$/;

/** The changes from one design to another, as sentences. Removals have a limit of their own. */
export function changeList(
  before: Topology,
  after: Topology,
  isWanted: (change: Change) => boolean = () => true,
): Message[] {
  const changes = sortStructuralChangesFirst(listChanges(before, after)).filter(
    (change) => !bookkeeping.test(change.key) && isWanted(change),
  );
  const removals = changes.slice(mostChanges).filter(isRemoval);
  const shown = [...changes.slice(0, mostChanges), ...removals.slice(0, mostChanges)];
  const sentences = changeSentences(shown, before, after);
  if (shown.length === changes.length) return sentences;
  const more = message(texts.more, { count: changes.length - shown.length });
  const count = removals.length - mostChanges;
  return [...sentences, count > 0 ? message(texts.moreWithRemovals, { more, count }) : more];
}

/**
 * {@link changeList} for an edit in which each ID still means the same host. A comparison takes a
 * host with a new name and a new address for another one, so the names are compared first.
 */
export function changeListOfSameHosts(before: Topology, after: Topology): Message[] {
  const { hosts, components } = indexTopology(after);
  const pairs = before.hosts.map((was) => ({ was, is: hosts.get(was.id) ?? was }));
  const renamed = pairs.filter(({ was, is }) => was.name !== is.name);
  const readdressed = pairs.filter(
    ({ was, is }) => was.addresses[0] && is.addresses[0] && !sameValue(was.addresses, is.addresses),
  );
  const lines: Message[] = [];
  let rest = before;
  if (renamed.length > 0) {
    const ids = new Set(renamed.map(({ was }) => was.id));
    rest = {
      ...before,
      hosts: pairs.map(({ was, is }) => ({ ...was, name: is.name })),
      components: before.components.map((each) =>
        ids.has(each.host) ? { ...each, name: (components.get(each.id) ?? each).name } : each,
      ),
    };
    const { was, is } = renamed[0]!;
    const data = { count: renamed.length, before: was.name, after: is.name };
    if (renamed.length > mostHostLines) lines.push(message(texts.renamed, data));
    else lines.push(...changeList(before, rest));
  }
  if (readdressed.length > mostHostLines) {
    const addresses = new Map(readdressed.map(({ is }) => [is.id, is.addresses]));
    rest = {
      ...rest,
      hosts: rest.hosts.map((each) => ({
        ...each,
        addresses: addresses.get(each.id) ?? each.addresses,
      })),
    };
    const { was, is } = readdressed[0]!;
    const example = { name: is.name, before: was.addresses, after: is.addresses };
    lines.push(message(texts.readdressed, { count: readdressed.length, ...example }));
  }
  return [...lines, ...changeList(rest, after)];
}
