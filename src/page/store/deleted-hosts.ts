import { joinWithAnd } from '../../design/model/join-list.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { DocumentState } from './document-store.ts';

const texts = localizedTexts({
  named: 'Deleted {count|host|hosts} {names}.',
  many: 'Deleted {count} hosts.',
});

const mostNamed = 4;

type State = Pick<DocumentState, 'topology' | 'history'>;

/**
 * Says which hosts an edit has deleted, since a deleted zone or another place for etcd takes hosts
 * along. Undefined if it deleted none, and after undo or for another design.
 */
export function deletedHosts(was: State, now: State): Message | undefined {
  if (now.history.past.at(-1)?.topology !== was.topology) return undefined;
  const kept = new Set(now.topology.hosts.map(({ id }) => id));
  const names = was.topology.hosts.flatMap(({ id, name }) => (kept.has(id) ? [] : [name]));
  const count = names.length;
  if (count === 0) return undefined;
  return count > mostNamed
    ? message(texts.many, { count })
    : message(texts.named, { count, names: joinWithAnd(names) });
}
