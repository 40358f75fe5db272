import { hostRecord } from '../../../bundle/installers/collect-script.ts';
import { canonicalIp } from '../../../design/model/ip.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { ConfigReader, GivenConfig, HostReference } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';

const texts = localizedTexts({
  unreached: 'collect.sh did not reach {host}, so the files of this host are missing.',
  unread: 'collect.sh did not copy {about} from {host}. The file has a key, or is not readable.',
  unfound: '{about} runs on {host}, but collect.sh did not find its config.',
  unanswered: 'collect.sh got no answer to “{about}” on {host}.',
  stopped: '{about} has a config on {host}, but was not running.',
});

const questions: Readonly<Record<string, string>> = {
  'nodes.yaml': 'kubectl get nodes',
  'kubeadm-config.yaml': 'kubectl get configmap kubeadm-config',
  'members.txt': 'etcdctl member list',
};

/** Something that `collect.sh` could not bring from a host. */
export interface Gap {
  readonly kind: 'unreached' | 'unread' | 'unfound' | 'unanswered';
  /** A path, a program, or the name of the file that would have the answer. */
  readonly about: string;
  readonly line: number;
  readonly message: Message;
}

/** What `collect.sh` says about one host. */
export interface HostRecord {
  readonly name: string;
  readonly addresses: readonly string[];
  /** The programs whose configs were found, and whether each was running. */
  readonly programs: ReadonlyMap<string, { readonly runs: boolean; readonly line: number }>;
  readonly gaps: readonly Gap[];
}

/** Undefined for any other text. */
export function readHostRecord(text: string): HostRecord | undefined {
  if (!text.startsWith(hostRecord.title)) return undefined;
  const rows = text.split(/\r?\n/).map((row, at) => {
    const [kind = '', ...rest] = row.split(' ');
    return { kind, about: rest.join(' '), line: at + 1 };
  });
  const all = (...kinds: string[]) => rows.filter(({ kind }) => kinds.includes(kind));
  const name = all('host')[0]?.about ?? '';
  if (name === '') return undefined;
  return {
    name,
    addresses: all('address').flatMap(({ about }) => canonicalIp(about) ?? []),
    programs: new Map(
      all('runs', 'stopped').map(({ kind, about, line }) => [
        about,
        { runs: kind === 'runs', line },
      ]),
    ),
    gaps: (['unreached', 'unread', 'unfound', 'unanswered'] as const).flatMap((kind) =>
      all(kind).map(({ about, line }) => {
        const shown = Object.hasOwn(questions, about) ? (questions[about] ?? '') : about;
        return { kind, about, line, message: message(texts[kind], { host: name, about: shown }) };
      }),
    ),
  };
}

export const hostNamed = (name: string): HostReference => ({ names: [name], addresses: [] });

/** Gives each file in a folder of `collect.sh` its host, wherever the file was on that host. */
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

/** The record that `collect.sh` writes for each host. */
export const collectedReader: ConfigReader = {
  id: 'collected',
  name: 'collect.sh',
  canRead: (text) => readHostRecord(text) !== undefined,
  read: (text, file) => {
    const { name = '', addresses = [], programs = [], gaps = [] } = readHostRecord(text) ?? {};
    const stopped = [...programs].flatMap(([about, { runs, line }]) =>
      runs ? [] : [{ line, message: message(texts.stopped, { about, host: name }) }],
    );
    const machine = { names: [name], addresses };
    return {
      ok: true,
      facts:
        addresses.length === 0
          ? []
          : [{ kind: 'machine', at: { file, line: 2 }, machine, roles: [], isOnlyOwn: true }],
      notes: [
        ...[...gaps, ...stopped].map(({ line, message: said }) => ({
          at: { file, line },
          message: said,
        })),
        ...gaps.map(({ kind, about, line }) =>
          kind === 'unreached'
            ? leftOutNote({ file, line }, 'host', name)
            : leftOutNote({ file, line }, 'value', about),
        ),
      ],
    };
  },
};
