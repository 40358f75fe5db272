import { localizedTexts, message } from '../../../design/model/message.ts';
import { memoizeWeak } from '../../../design/model/memoize.ts';
import { isAside } from '../account/unread-files.ts';
import type { ConfigNote, GivenConfig } from '../facts.ts';
import { piecesOf } from '../pieces.ts';
import { configReaders } from '../registry.ts';
import { leftOutNote } from '../text/notes.ts';
import { hole, templateFault } from '../text/template.ts';
import type { Inventory } from '../tools/ansible-inventory.ts';
import type { PlayedHosts } from './hosts.ts';
import type { DryRun } from './playbooks.ts';
import { folderAround, lastPartOf, type AnsibleProject } from './project.ts';
import { notRun } from './not-run.ts';

const texts = localizedTexts({
  unused:
    'the playbooks do not use these files with this inventory, so they were not read: {files}.',
});

const mostListed = 8;

/** A project after its playbooks were followed with one inventory. */
export interface PlayedProject {
  readonly project: AnsibleProject;
  /** Of the inventory. */
  readonly file: string;
  /** Of the playbooks. */
  readonly folder: string;
  readonly inventory: Inventory;
  /** The files of the other inventories. */
  readonly rivals: readonly string[];
  readonly hosts: PlayedHosts;
  readonly run: DryRun;
  readonly addresses: ReadonlyMap<string, ReadonlyMap<string, string>>;
  readonly open: readonly ConfigNote[];
}

/** Kinds of files that describe a control plane on its hosts. */
export const kindsOnHosts =
  /^(?:haproxy|keepalived|nginx|kubeadm(?:-init)?|kube-(?:vip|apiserver|managers)|etcd|k3s)$/;
/** Roles and files without which a design may lack something. */
const decisive =
  /haproxy|keepalived|balanc|(?<![a-z])(?:lb|ha)(?![a-z])|vip|kubeadm|kubernetes|k3s|rke2|etcd/i;

/** Asks only the readers that matter here at first, because most files of a project are others. */
export function kindsIn(text: string, file: string): string[] {
  const mayMatter = configReaders.some(
    (each) =>
      (kindsOnHosts.test(each.id) ||
        /^(?:check-script|hosts|ansible|kubectl|etcdctl)$/.test(each.id)) &&
      each.canRead(text, file),
  );
  const pieces = mayMatter ? piecesOf(text, file) : [];
  return pieces.flatMap(({ reader, isQuoted }) => (isQuoted ? [] : reader.id));
}

export const kindsOfFile = memoizeWeak(({ text, file }: GivenConfig) => kindsIn(text, file));

/**
 * Sorts the files that no task has put on a host: those to read as they are, and the others.
 * `unused` has the notes on them, and on what the project lacks.
 * @param found the kinds of the rendered files
 * @param installs whether the project's own tasks set up the masters
 */
export function restOfProject(
  { project, file: inventory, rivals, folder, run }: PlayedProject,
  found: ReadonlySet<string>,
  installs: boolean,
): { read: GivenConfig[]; others: GivenConfig[]; unused: ConfigNote[] } {
  const at = (file: string): ConfigNote['at'] => ({ file, line: 1 });
  const own = folderAround(inventory);
  const tasks = [...run.reached].map((file) => project.texts.get(file) ?? '').join('\n');
  const roles = [...run.reached].filter((each) => each.endsWith('/'));
  const ofRivals = rivals
    .map(folderAround)
    .filter((each) => !own.startsWith(each) && each !== folder);
  // A file of a role or task that was reached, and did not use it, is turned off.
  const isAccounted = (file: string): boolean =>
    run.modules.used.has(file) ||
    run.reached.has(file) ||
    rivals.includes(file) ||
    [...roles, ...ofRivals].some((each) => file.startsWith(each)) ||
    (file !== inventory &&
      !/(?:group|host)_vars\//.test(file) &&
      tasks.includes(`src: ${lastPartOf(file)}`));
  const rest = project.files.filter(({ file }) => !isAccounted(file));
  const kindsOf = (given: GivenConfig): readonly string[] =>
    given.file === inventory ? [] : kindsOfFile(given);
  const isMissed = (kind: string): boolean => kindsOnHosts.test(kind) && !found.has(kind);
  const read = rest.filter((given) => {
    const { file, text } = given;
    const kinds = kindsOf(given);
    // Another installer, such as Kubespray, takes its settings from the same variables.
    if (file.startsWith(`${own}group_vars/`)) return !installs && kinds.includes('ansible');
    const isPlain = !/(?:^|\/)roles\/|\.(?:sh|j2)$/.test(file) && templateFault(text) === undefined;
    const adds = kinds.some((kind) => isMissed(kind) || /^(?:kubectl|etcdctl|hosts)$/.test(kind));
    return rivals.length === 0 && isPlain && adds && !isAside(file);
  });
  const others = rest.filter((each) => !read.includes(each));
  const skipped = others.filter((each) => kindsOf(each).some((kind) => kindsOnHosts.test(kind)));
  const lost = skipped.filter(
    (each) =>
      each.file.startsWith(folder) &&
      !isAside(each.file) &&
      kindsOf(each).some(
        (kind) => isMissed(kind) && /^(?:haproxy|keepalived|kube-vip)$/.test(kind),
      ),
  );
  const files = skipped.slice(0, mostListed).map(({ file }) => file);
  const unused = [
    ...[...run.missing].flatMap(([name, file]) =>
      decisive.test(name) ? leftOutNote(at(file), 'include', name.replaceAll(hole, '…')) : [],
    ),
    ...[...project.invalid].flatMap((file) =>
      decisive.test(project.texts.get(file) ?? '') ? leftOutNote(at(file), 'file') : [],
    ),
    ...lost.map(({ file }) => leftOutNote(at(file), 'file')),
    // Vagrant only creates the hosts that the inventory lists.
    ...(installs ? [] : notRun(others.filter(({ file }) => file.endsWith('.sh')))),
    ...(files.length === 0
      ? []
      : [{ at: at(inventory), message: message(texts.unused, { files }) }]),
  ];
  return { read, others, unused };
}

/** Commands that start a part of the front, by the reader of its config. */
const frontCommands = {
  haproxy: /\b(?:start|restart|enable|reload)\b.{0,20} haproxy\b/,
  keepalived: /\b(?:start|restart|enable|reload)\b.{0,20} keepalived\b/,
  'kube-vip': /\bkube-vip\b/,
} as const;

/** Notes on programs that a task starts, although no config of theirs was found. */
export function programsWithoutFiles(
  { run }: PlayedProject,
  kinds: readonly string[],
): ConfigNote[] {
  const commands = [...run.modules.onHosts.values()].flatMap((each) => each.commands);
  return Object.entries(frontCommands).flatMap(([kind, starts]) => {
    const command = kinds.includes(kind)
      ? undefined
      : commands.find(({ text }) => starts.test(text));
    return command === undefined
      ? []
      : leftOutNote({ file: command.source, line: 1 }, 'task', kind);
  });
}

const installCommands = [
  ['kubeadm', /\bkubeadm +init\b/],
  ['k3s', /get\.k3s\.io|\bk3s +server\b/],
  ['RKE2', /get\.rke2\.io|\brke2-server\b/],
] as const;

/** Notes on playbooks that are alternatives, because they use different installers. */
export function rivalPlaybooks({ run }: PlayedProject): ConfigNote[] {
  const commands = [...run.modules.onHosts.values()].flatMap((each) => each.commands);
  const found = installCommands.flatMap(([name, pattern]) => {
    const command = commands.find(({ text }) => pattern.test(text));
    return command === undefined ? [] : [{ name, file: command.playbook }];
  });
  const [first, second] = found;
  return first && second
    ? found.map(({ name }) => leftOutNote({ file: first.file, line: 1 }, 'installers', name))
    : [];
}
