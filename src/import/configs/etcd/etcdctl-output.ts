import { groupBy } from '../../../design/model/utils/group-by.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { ConfigReader, Fact, FileLine, HostReference } from '../facts.ts';
import { toHostReference, isLoopback } from '../text/address-port.ts';
import { FileNotes } from '../text/notes.ts';
import { hostOfUrl } from './etcd-options.ts';

const texts = localizedTexts({
  onlyItself: 'This output shows only the local member. Use the output of “etcdctl member list”.',
  one: 'This output shows only one member. If the cluster has more, use the output of “etcdctl member list”.',
});

const url = /^https?:\/\/\S+$/;
const memberId = /^[0-9a-f]{1,16}$/;
const talosHeader = /^[ \t]*NODE\s+ID\s+HOSTNAME\s/m;
const endpoint = /^\S+:\d+$/;

/**
 * Reads the output of `etcdctl` about members and their health, as lines or as a table. All
 * versions have the same column order, but newer ones have more columns.
 */
export const etcdctlReader: ConfigReader = {
  id: 'etcdctl',
  name: 'etcdctl',
  canRead: (text) =>
    normalizedMemberLines(text, 400).some((line) => {
      const found = parseEtcdctlLine(line);
      return found?.id !== undefined || found?.isHealthy === false;
    }),
  read: (text, file) => {
    const notes = new FileNotes(file);
    const printed: Row[] = [];
    const alarms = new Map<string, number>();
    let isWhole = true;
    for (const [at, line] of normalizedMemberLines(text).entries()) {
      const found = parseEtcdctlLine(line) ?? parseV2HealthLine(line, printed);
      const alarm = /\balarm:(NOSPACE|CORRUPT)\b/.exec(line)?.[1];
      if (alarm !== undefined) alarms.set(alarm, at + 1);
      if (found !== undefined)
        printed.push({ ...found, of: hostOfMemberRow(found), at: { file, line: at + 1 } });
      else if (/^[| ]*[0-9a-f]{12,16}\b.*:2380\b/.test(line)) {
        notes.leaveOut(at + 1, 'row', /[0-9a-f]{12,16}/.exec(line)?.[0]);
        isWhole = false;
      }
    }
    const rows = splitSameNameMembers(printed, notes);
    // Output of talosctl implies stacked etcd, because Talos runs etcd only on its masters.
    const isTalos = talosHeader.test(text);
    const listed = rows.filter(({ isHealthy }) => isHealthy === undefined).length;
    const members = rows
      // If there is a member list, rows without an ID are ignored: they may be health checks of a
      // removed member.
      .filter(({ id, of }) => (listed === 0 || id !== undefined) && hostKeyOf(of) !== undefined)
      .map(({ of, learner }) => ({ ...of, ...(learner && { learner }) }));
    // Sorts learners last. Without an API endpoint, clients use the first master, which must not be
    // one that is still joining.
    if (isTalos) members.sort((a, b) => Number(a.learner ?? false) - Number(b.learner ?? false));
    const at = rows[0]?.at;
    if (!at || members.length === 0) return { ok: false, message: message(texts.onlyItself) };
    if (members.length === 1) notes.add(at.line, texts.one);
    // Keeps the last row of each host, because pasted output can contain several runs of a command.
    const lastRowPerHost = (some: Row[]) => [
      ...new Map(some.map((row) => [hostKeyOf(row.of), row])).values(),
    ];
    const answers = rows.filter(({ isHealthy, of }) => isHealthy !== undefined && hostKeyOf(of));
    const leaders = lastRowPerHost(answers.filter(({ id, isHealthy }) => id ?? !isHealthy));
    if (leaders.filter(({ leads }) => leads).length > 1) notes.leaveOut(at.line, 'leaders');
    const raised = [...alarms].flatMap(([about, line]): Fact[] => {
      // An alarm is a fault only if it is still active. `alarm disarm` also prints the alarms that
      // it clears.
      if (!text.includes('alarm disarm') && !isHealthyAfterLine(line, answers))
        return members.map((of) => ({
          kind: 'state',
          at: { file, line },
          of,
          fault: 'etcd-alarm',
          about,
        }));
      notes.leaveOut(line, 'alarm', about);
      return [];
    });
    const [version, other] = new Set(rows.flatMap((row) => row.version ?? []));
    const settings = version !== undefined && other === undefined ? { version } : {};
    return {
      ok: true,
      facts: [
        {
          kind: 'etcd',
          at,
          members,
          settings,
          ...(isWhole && listed > 0 && { listed }),
          ...(isTalos && { placement: 'stacked' as const }),
        },
        ...(isTalos ? [{ kind: 'cluster', at, settings: { installer: 'talos' } } as const] : []),
        ...rows.flatMap((row) => (row.unstarted ? unstartedMemberFact(row.at, row.of) : [])),
        ...raised,
        ...lastRowPerHost(answers).flatMap((row): Fact[] =>
          row.isHealthy
            ? []
            : [{ kind: 'state', at: row.at, of: row.of, fault: 'member-unhealthy' }],
        ),
      ],
      notes: notes.all,
    };
  },
};

/**
 * Identifies members that share a name by their URLs only, and reports them. They must stay
 * separate, because each counts for the quorum.
 */
function splitSameNameMembers(rows: readonly Row[], notes: FileNotes): Row[] {
  const byName = groupBy(rows, ({ name }) => name);
  return rows.map((row) => {
    const { name, id, urls, at } = row;
    const isOtherMember = (other: Row): boolean => other.id !== id && other.urls[0] !== urls[0];
    if (!name || !byName.get(name)?.some(isOtherMember)) return row;
    notes.leaveOut(at.line, 'same-member', name);
    return { ...row, of: hostOfMemberRow({ urls }) };
  });
}

/** Whether a member that was queried up to `line` reports healthy again later in the output. */
function isHealthyAfterLine(line: number, answers: readonly Row[]): boolean {
  const asked = new Set(answers.filter(({ at }) => at.line <= line).map(({ of }) => hostKeyOf(of)));
  return answers.some(
    ({ at, of, isHealthy }) => isHealthy && at.line > line && asked.has(hostKeyOf(of)),
  );
}

export function unstartedMemberFact(at: FileLine, of: HostReference): Fact {
  return { kind: 'state', at, of, fault: 'member-unstarted' };
}

interface Printed {
  readonly urls: readonly string[];
  readonly id?: string;
  readonly name?: string;
  readonly learner?: boolean;
  readonly leads?: boolean;
  readonly unstarted?: boolean;
  /**
   * Whether the member is healthy. Undefined in `member list` output, which shows even a failed
   * member as “started”.
   */
  readonly isHealthy?: boolean;
  readonly version?: string;
}

type Row = Printed & { readonly of: HostReference; readonly at: FileLine };

const hostKeyOf = ({ names, addresses }: HostReference): string | undefined =>
  addresses[0] ?? names[0];

function hostOfMemberRow({ name, urls }: Printed): HostReference {
  const clues = [...new Set(urls.map(hostOfUrl))]
    .filter((host) => host !== '' && !isLoopback(host))
    .map((host) => toHostReference(host));
  return {
    names: [...(name ? [name] : []), ...clues.flatMap(({ names }) => names)],
    addresses: clues.flatMap(({ addresses }) => addresses),
  };
}

/** Parses a line of the v2 command `cluster-health`, and looks up its member ID in `rows`. */
function parseV2HealthLine(line: string, rows: readonly Row[]): Printed | undefined {
  const [, id, state] = /^member ([0-9a-f]+) is (healthy|unhealthy|unreachable)/.exec(line) ?? [];
  const row = id === undefined ? undefined : rows.find((each) => each.id === id);
  return row && { urls: row.urls, isHealthy: state === 'healthy' };
}

/**
 * Splits the text into lines, and converts rows of `talosctl etcd members` to the format of `member
 * list`. Without the header, a row needs both peer and client URL, because other lines also have a
 * hex word and a URL.
 */
function normalizedMemberLines(text: string, most?: number): string[] {
  let isBelowHeader = false;
  return text.split('\n', most).map((line) => {
    isBelowHeader ||= talosHeader.test(line);
    if (!isBelowHeader && !/:2380\s+\S+:2379\b/.test(line)) return line;
    const [, id = '', ...cells] = line.trim().split(/\s+/);
    return memberId.test(id) && url.test(cells[1] ?? '') ? [id, 'started', ...cells].join() : line;
  });
}

/**
 * Splits a line of output into cells. A v2 row (`ID: name=… peerURLs=…`) is converted to the v3
 * columns.
 */
function cellsOf(line: string): string[] {
  const words = line.split(/\s+/);
  const [first = '', second = '', third = ''] = words;
  if (second.startsWith('name=') && third.startsWith('peerURLs='))
    return [
      first.slice(0, -1),
      'started',
      ...words.slice(1, 4).map((each) => each.replace(/^\w+=/, '')),
    ];
  const boxed = /^\|(.*)\|$/.exec(line)?.[1];
  return (boxed?.split('|') ?? line.split(/[,;\t]/)).map((cell) => cell.trim());
}

function parseEtcdctlLine(printed: string): Printed | undefined {
  // Normalises no-break spaces, which text from a web page can have.
  const line = printed.normalize('NFKC').trim();
  const [, asked = '', state] =
    /^(\S+) is (healthy|unhealthy): (?:successfully|failed to) /.exec(line) ??
    /^Failed to get the status of endpoint (\S+)/.exec(line) ??
    [];
  if (endpoint.test(asked)) return { urls: [asked], isHealthy: state === 'healthy' };
  const cells = cellsOf(line);
  const [first = '', second = '', third = ''] = cells;
  const flags = cells.filter((cell) => cell === 'true' || cell === 'false');
  if (memberId.test(first) && (second === 'started' || second === 'unstarted')) {
    const urls = cells.slice(3).flatMap((cell) => cell.split(',').filter((part) => url.test(part)));
    if (urls.length === 0) return undefined;
    const unstarted = second === 'unstarted';
    return { id: first, name: third, urls, learner: flags[0] === 'true', unstarted };
  }
  if (!endpoint.test(first)) return undefined;
  if (second === flags[0] && /^[\d.]+[mμ]?s$/.test(third))
    return { urls: [first], isHealthy: second === 'true' };
  if (!memberId.test(second) || !/^\d+\.\d+\.\d+$/.test(third)) return undefined;
  const [leads, learner] = [flags[0] === 'true', flags[1] === 'true'];
  const isHealthy = !line.includes('etcdserver: no leader');
  return { id: second, urls: [first], leads, learner, isHealthy, version: third };
}
