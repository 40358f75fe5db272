import type { ConfigNote, GivenConfig } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';

/**
 * Matches scripts that set up a control plane, as opposed to health checks or the preparation of a
 * node.
 */
const setsUp =
  /\bkubeadm +(?:init|join)\b|haproxy\.cfg|keepalived\.conf|get\.(?:k3s|rke2)\.io|kube-vip|initial-cluster/;
/** Shell commands that compute values at run time or act on other hosts. */
const computes = /^[ \t]*(?:for|while|read|ssh|scp|source|\.) |\benvsubst\b/m;

/**
 * Reports Vagrantfiles and setup scripts as left out if their result cannot be known without
 * running them.
 */
export function unexecutedScriptNotes(files: readonly GivenConfig[]): ConfigNote[] {
  const needsExecution = ({ file, text }: GivenConfig): boolean => {
    if (/(?:^|\/)Vagrantfile$/.test(file)) return text.includes('.vm.');
    if (!/\.(?:ba)?sh$/.test(file) || /^#.*\bQuorate\b/m.test(text)) return false;
    const code = text.replace(/^[ \t]*#.*/gm, '');
    const hasComputedValues = (line: string): boolean =>
      setsUp.test(line) && /\$|\bsed\b/.test(line);
    return setsUp.test(code) && (computes.test(code) || code.split('\n').some(hasComputedValues));
  };
  return files.filter(needsExecution).map(({ file }) => leftOutNote({ file, line: 1 }, 'program'));
}
