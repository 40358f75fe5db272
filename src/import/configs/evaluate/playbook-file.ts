import type { GivenConfig } from '../facts.ts';

/**
 * Recognises a playbook by regex, without parsing, so that other imports need not load the Ansible
 * evaluator.
 */
export const looksLikePlaybook = ({ file, text }: GivenConfig): boolean =>
  /\.ya?ml$/.test(file) &&
  /^ {0,4}(?:- +)?(?:hosts|(?:ansible\.builtin\.)?import_playbook) ?: *(?:[^\s#]|\n *- )/m.test(
    text,
  ) &&
  /^ {0,4}(?:- +)?(?:roles|tasks|(?:ansible\.builtin\.)?import_playbook) ?:/m.test(text);

/**
 * Paths that identify Kubespray and kubeasz. Their inventories are read directly, which is faster
 * than simulating their playbooks.
 */
const installers = /(?:^|\/)(?:roles\/kubespray[-_]defaults\/|ezctl$|easzctl$)/;

export const hasKnownInstaller = (files: readonly GivenConfig[]): boolean =>
  files.some(({ file }) => installers.test(file));
