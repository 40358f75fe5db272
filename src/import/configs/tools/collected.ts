import { hostRecord } from '../../../bundle/operator-tools/collect-script.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { ConfigReader, Fact, GivenConfig, HostReference, StateFact } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';

const texts = localizedTexts({
  unreached: 'collect.sh could not reach {host}, so that host’s files are missing.',
  unread:
    'collect.sh did not copy {about} from {host}. The file contains a key, or is not readable.',
  unfound: '{about} runs on {host}, but collect.sh did not find its config.',
  switches: 'collect.sh did not copy the notify script {about} from {host}.',
  unanswered: 'collect.sh got no response to “{about}” on {host}.',
});

const questions = new Map([
  ['nodes.yaml', 'kubectl get nodes'],
  ['kubeadm-config.yaml', 'kubectl get configmap kubeadm-config'],
  ['members.txt', 'etcdctl member list'],
]);

const uncollectedItemLabel = (about: string): string => questions.get(about) ?? about;

/** A file or command output that `collect.sh` could not collect from a host. */
export interface Gap {
  readonly kind: keyof typeof texts;
  /** A path, a program, or the output file of the failed command, such as `nodes.yaml`. */
  readonly about: string;
  readonly line: number;
  readonly message: Message;
}

/** The data that `collect.sh` records about one host. */
export interface HostRecord {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly programs: NonNullable<StateFact['programs']>;
  readonly gaps: readonly Gap[];
  /** The configs that `haproxy -c` refused on the host. */
  readonly rejected: readonly { readonly about: string; readonly line: number }[];
}

/** Parses the record that `collect.sh` writes for a host. Undefined for any other text. */
export function readHostRecord(text: string): HostRecord | undefined {
  if (!text.startsWith(hostRecord.title)) return undefined;
  const rows = text.split(/\r?\n/).map((row, at) => {
    const [kind = '', ...rest] = row.split(' ');
    return { kind, about: rest.join(' '), line: at + 1 };
  });
  const rowsOfKind = (...kinds: string[]) => rows.filter(({ kind }) => kinds.includes(kind));
  const name = rowsOfKind('host')[0]?.about ?? '';
  if (name === '') return undefined;
  return {
    name,
    addresses: rowsOfKind('address').flatMap(({ about }) => canonicalIp(about) ?? []),
    programs: new Map(
      rowsOfKind('unfound', 'process', 'runs', 'stopped').map(({ kind, about }) => [
        about,
        kind === 'runs' || kind === 'stopped' ? kind : 'process',
      ]),
    ),
    rejected: rowsOfKind('rejected'),
    gaps: (Object.keys(texts) as Gap['kind'][]).flatMap((kind) =>
      rowsOfKind(kind).map(({ about, line }) => {
        const said = message(texts[kind], { host: name, about: uncollectedItemLabel(about) });
        return { kind, about, line, message: said };
      }),
    ),
  };
}

export const hostNamed = (name: string): HostReference => ({ names: [name], addresses: [] });

/** Sets `host` on every file inside a per-host folder that `collect.sh` created. */
export function withCollectedHosts(given: readonly GivenConfig[]): readonly GivenConfig[] {
  const folders = given.flatMap(({ file, text }) => {
    const host = readHostRecord(text)?.name;
    const isInPlace = file.replaceAll('\\', '/').endsWith(`/${hostRecord.path}`);
    if (host === undefined || !isInPlace) return [];
    return [{ host, folder: file.slice(0, -hostRecord.path.length) }];
  });
  return given.map((each) => {
    const host = folders.find(({ folder }) => each.file.startsWith(folder))?.host;
    return host === undefined ? each : { ...each, host: hostNamed(host) };
  });
}

/** Reads the record that `collect.sh` writes for each host. */
export const collectedReader: ConfigReader = {
  id: 'collected',
  name: 'collect.sh',
  canRead: (text) => readHostRecord(text) !== undefined,
  read: (text, file) => {
    const {
      name = '',
      addresses = [],
      programs,
      gaps = [],
      rejected = [],
    } = readHostRecord(text) ?? {};
    const [at, machine] = [
      { file, line: 2 },
      { names: [name], addresses },
    ];
    const facts: Fact[] = [];
    if (addresses.length > 0)
      facts.push({ kind: 'machine', at, machine, roles: [], isOnlyOwn: true });
    if (programs && gaps[0]?.kind !== 'unreached')
      facts.push({ kind: 'state', at, of: machine, programs });
    for (const { about, line } of rejected)
      facts.push({
        kind: 'state',
        at: { file, line },
        of: machine,
        fault: 'haproxy-rejects',
        about,
      });
    const notes = gaps.map(({ kind, about, line }) =>
      leftOutNote({ file, line }, kind, uncollectedItemLabel(about) || name),
    );
    return { ok: true, facts, notes };
  },
};
