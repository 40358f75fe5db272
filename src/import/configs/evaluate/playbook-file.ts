import type { GivenConfig } from '../facts.ts';

/** Decides without parsing, so that other imports do not load the evaluator. */
export const looksLikePlaybook = ({ file, text }: GivenConfig): boolean =>
  /\.ya?ml$/.test(file) &&
  /^ {0,4}(?:- +)?(?:hosts|(?:ansible\.builtin\.)?import_playbook) ?: *(?:[^\s#]|\n *- )/m.test(
    text,
  ) &&
  /^ {0,4}(?:- +)?(?:roles|tasks|(?:ansible\.builtin\.)?import_playbook) ?:/m.test(text);

/** Their readers know what these installers do, which is faster than to follow them. */
const installers = /(?:^|\/)(?:roles\/kubespray[-_]defaults\/|ezctl$|easzctl$)/;

export const hasKnownInstaller = (files: readonly GivenConfig[]): boolean =>
  files.some(({ file }) => installers.test(file));
