import { localizedTexts, message } from '../../../design/model/message.ts';
import type { ConfigReader, Fact, FileLine, HostReference } from '../facts.ts';
import { clueOf, isLoopback } from '../text/address-port.ts';
import { FileNotes } from '../text/notes.ts';
import { hostOfUrl } from './etcd-options.ts';

const texts = localizedTexts({
  onlyItself:
    'This output only has the member of its own host. Use the output of “etcdctl member list”.',
  one: 'This output has only one member. If the cluster has more, use the output of “etcdctl member list”.',
});

type Member = HostReference & { readonly learner?: boolean };

const url = /^https?:\/\/\S+$/;

/**
 * What `etcdctl member list` and `etcdctl endpoint status` print, as lines or as a table. The order
 * of the columns is the same in all versions, but newer ones have more of them.
 */
export const etcdctlReader: ConfigReader = {
  id: 'etcdctl',
  name: 'etcdctl',
  canRead: (text) => text.split('\n', 400).some((line) => memberIn(line) !== undefined),
  read: (text, file) => {
    const notes = new FileNotes(file);
    const members: Member[] = [];
    const states: Fact[] = [];
    const versions = new Set<string>();
    let first: number | undefined;
    for (const [at, line] of text.split('\n').entries()) {
      const found = memberIn(line);
      if (found === undefined && /^[| ]*[0-9a-f]{12,16}\b.*:2380\b/.test(line))
        notes.leaveOut(at + 1, 'row', /[0-9a-f]{12,16}/.exec(line)?.[0]);
      if (found === undefined) continue;
      first ??= at + 1;
      const hosts = [...new Set(found.urls.map(hostOfUrl))].filter(
        (host) => host !== '' && !isLoopback(host),
      );
      if (found.version !== undefined) versions.add(found.version);
      const clues = hosts.map((host) => clueOf(host));
      const names = [...found.names, ...clues.flatMap((clue) => clue.names)];
      const addresses = clues.flatMap((clue) => clue.addresses);
      if (names.length + addresses.length === 0) continue;
      members.push({ names, addresses, ...(found.learner && { learner: true }) });
      if (found.unstarted) states.push(unstartedFact({ file, line: at + 1 }, { names, addresses }));
    }
    if (members.length === 0) return { ok: false, message: message(texts.onlyItself) };
    const line = first ?? 1;
    if (members.length === 1) notes.add(line, texts.one);
    const [version] = [...versions];
    const settings = versions.size === 1 && version !== undefined ? { version } : {};
    return {
      ok: true,
      facts: [{ kind: 'etcd', at: { file, line }, members, settings }, ...states],
      notes: notes.all,
    };
  },
};

export function unstartedFact(at: FileLine, of: HostReference): Fact {
  return { kind: 'state', at, of, fault: 'member-unstarted' };
}

interface Printed {
  readonly names: readonly string[];
  readonly urls: readonly string[];
  readonly learner: boolean;
  readonly unstarted: boolean;
  readonly version?: string;
}

function memberIn(printed: string): Printed | undefined {
  // Text from a web page can have no-break spaces.
  const line = printed.normalize('NFKC');
  const boxed = /^\s*\|(.*)\|\s*$/.exec(line)?.[1];
  const cells = (boxed?.split('|') ?? line.split(/[,;\t]/)).map((cell) => cell.trim());
  const [first = '', second = '', third = ''] = cells;
  const flags = cells.filter((cell) => cell === 'true' || cell === 'false');
  if (/^[0-9a-f]{1,16}$/.test(first) && (second === 'started' || second === 'unstarted')) {
    const urls = cells.slice(3).flatMap((cell) => cell.split(',').filter((part) => url.test(part)));
    if (urls.length === 0) return undefined;
    const names = third === '' ? [] : [third];
    return { names, urls, learner: flags[0] === 'true', unstarted: second === 'unstarted' };
  }
  const isEndpoint = /^(?:https?:\/\/)?\S+:\d+$/.test(first) && /^[0-9a-f]{1,16}$/.test(second);
  if (!isEndpoint || !/^\d+\.\d+\.\d+$/.test(third)) return undefined;
  // The first flag marks the leader.
  const learner = flags[1] === 'true';
  return { names: [], urls: [first], learner, unstarted: false, version: third };
}
