/** Reads the English README of “Config files” as its reader does. */

export interface TypedStep {
  readonly title: string;
  /** The hosts on which the block runs. Empty for the reader's computer. */
  readonly hosts: readonly string[];
  readonly block: string | undefined;
  /** The text between the block and the next heading or step. */
  readonly outcome: string;
}

export function readmeSteps(readme: string): TypedStep[] {
  const section = readme.split(/^## /m).find((each) => each.startsWith('Steps\n')) ?? '';
  return section
    .split(/^(?=\d+\. )/m)
    .slice(1)
    .map((step) => {
      const [title = ''] = step.split('\n', 1);
      const [, place = ''] = /^\d+\. \*\*On ([^*]*)/.exec(title) ?? [];
      const hosts = Array.from(place.matchAll(/`([^`]+)`/g), ([, name = '']) => name);
      const [, block, rest = ''] = /^```sh\n(.*?)\n```$(.*)/ms.exec(step) ?? [];
      return { title, hosts, block, outcome: rest.replace(/^### .*/ms, '').trim() };
    });
}

/** The packages in a row of the README's table, as apt takes them, such as `kubelet=1.37.3-*`. */
export function readmePackages(
  readme: string,
  row: 'Masters and workers' | 'Load balancers',
): string[] {
  const [, cell] = new RegExp(`^\\| ${row} \\| (.*) \\|$`, 'm').exec(readme) ?? [];
  return (cell?.toLowerCase().split(', ') ?? []).flatMap((each) => [
    ...(each.startsWith('nginx') ? ['nginx'] : []),
    /`(.*?)`/.exec(each)?.[1] ?? each.replace(/ .* or later/, '').replace(/ (.*)/, '=$1-*'),
  ]);
}

/** The output that a step quotes as the sign of its success. */
export function promisedOutput({ outcome }: TypedStep): string[] {
  const quoted =
    /(?:should (?:see|see one|end with)|begins? with|output that mentions) `(.*?)`|^(OK: .*)/gm;
  return Array.from(outcome.matchAll(quoted), ([, inline, line]) => inline ?? line ?? '');
}

export const isCopyStep = ({ title }: TypedStep): boolean => title.includes('Copy the files.');

/** The tasks in `OPERATIONS.md`, in a playbook for all hosts. */
export function ansiblePlaybook(operations: string): string {
  const [, task = ''] = /^```yaml\n(.*?)\n```$/ms.exec(operations) ?? [];
  return `- hosts: all\n  gather_facts: false\n  tasks:\n${task.replaceAll(/^/gm, '    ')}\n`;
}

/** Fills the empty variables of a block with the values in `printed`, the output of `kubeadm init`. */
export function withJoinValues(block: string, printed: string): string {
  const valueOf = (flag: string) => new RegExp(`${flag} (\\S+)`).exec(printed)?.[1] ?? '';
  return block
    .replace("TOKEN=''", `TOKEN='${valueOf('--token')}'`)
    .replace("HASH=''", `HASH='${valueOf('--discovery-token-ca-cert-hash')}'`)
    .replace("KEY=''", `KEY='${valueOf('--certificate-key')}'`);
}

/** Wraps a block so that it has the variables of the previous ones, as in a shell that stays open. */
export function inOpenShell(saved: string, block: string): string {
  return `[ ! -e ${saved} ] || . ${saved}; set -a; trap 'export -p >${saved}' EXIT\n${block}`;
}
