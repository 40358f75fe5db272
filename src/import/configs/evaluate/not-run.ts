import type { ConfigNote, GivenConfig } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';

/** What a script does to a control plane, as opposed to a check or the setup of a node. */
const setsUp =
  /\bkubeadm +(?:init|join)\b|haproxy\.cfg|keepalived\.conf|get\.(?:k3s|rke2)\.io|kube-vip|initial-cluster/;
/** Words with which a script computes its values, or works on other hosts. */
const computes = /^[ \t]*(?:for|while|read|ssh|scp|source|\.) |\benvsubst\b/m;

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
