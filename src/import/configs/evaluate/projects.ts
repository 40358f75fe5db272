import type { ConfigNote, GivenConfig, LocatedReading } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';
import { looksLikePlaybook } from './playbook-file.ts';

/** An Ansible project with one of its inventories, turned into the files that its hosts would have. */
export interface FollowedProject {
  readonly title: string;
  readonly inventory: LocatedReading;
  readonly files: readonly GivenConfig[];
  /** Notes on the project, most of them on what was left out. */
  readonly open: readonly ConfigNote[];
  /** Files that are not read, but can name an address or a host that the design lacks. */
  readonly others: readonly GivenConfig[];
}

/** Their readers know what these installers do, which is faster than to follow them. */
const installers = /(?:^|\/)(?:roles\/kubespray[-_]defaults\/|ezctl$|easzctl$)/;

export const hasKnownInstaller = (files: readonly GivenConfig[]): boolean =>
  files.some(({ file }) => installers.test(file));

/** Empty if the files are no Ansible project that sets up a control plane. */
export async function followProjects(files: readonly GivenConfig[]): Promise<FollowedProject[]> {
  if (!files.some(looksLikePlaybook) || hasKnownInstaller(files)) return [];
  return (await import('./follow-playbooks.ts')).followPlaybooks(files);
}

/** What a script does to a control plane, as opposed to a check or the setup of a node. */
const setsUp =
  /\bkubeadm +(?:init|join)\b|haproxy\.cfg|keepalived\.conf|get\.(?:k3s|rke2)\.io|kube-vip|initial-cluster/;
/** Words with which a script computes its values, or works on other hosts. */
const computes = /^\s*(?:for|while|read|ssh|scp|source|\.) |\benvsubst\b/m;

/** Notes on the Vagrantfiles and scripts whose results only the hosts can show. */
export function notRun(files: readonly GivenConfig[]): ConfigNote[] {
  const isProgram = ({ file, text }: GivenConfig): boolean => {
    if (/(?:^|\/)Vagrantfile$/.test(file)) return text.includes('.vm.');
    if (!/\.(?:ba)?sh$/.test(file) || /^#.*\bQuorate\b/m.test(text)) return false;
    const code = text.replace(/^[ \t]*#.*/gm, '');
    const hasValues = (line: string): boolean => setsUp.test(line) && /\$|\bsed\b/.test(line);
    return setsUp.test(code) && (computes.test(code) || code.split('\n').some(hasValues));
  };
  return files.filter(isProgram).map(({ file }) => leftOutNote({ file, line: 1 }, 'program'));
}
