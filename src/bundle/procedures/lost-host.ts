import type { SiteHost } from '../../design/site/site-host.ts';
import { urlHost } from '../../design/site/site.ts';
import { assignment, sh } from '../../format/shell.ts';
import { onHost, chainCommands } from '../shell/remote.ts';
import { stepText, stepCommands, type StepCommands, type StepText } from '../shell/step.ts';

/**
 * The runbook is written before any host is lost. So a chapter's first block sets shell variables
 * such as `$lost`, and the other commands use them and need no editing during an incident.
 */

/**
 * Returns a placeholder host whose name is a shell variable, such as `$lost`.
 * @param like a real host from which it takes its roles and address family
 */
export function shellVariableHost(
  variable: 'lost' | 'through' | 'host' | 'node',
  like: SiteHost,
): SiteHost {
  return { ...like, name: `$${variable}`, folder: `hosts/$${variable}` };
}

/**
 * Returns a block of shell assignments, such as `lost=cp-1`, which the operator edits at the start
 * of a runbook chapter.
 */
export function shellVariablesBlock(values: Readonly<Record<string, string>>): StepCommands {
  return { commands: Object.entries(values).map(([name, value]) => assignment(name, value)) };
}

/** A command that fails with a reason, and leaves the shell open. */
export function failWithMessage(reason: string): string {
  return `{ echo "${reason}" >&2; false; }`;
}

/**
 * Returns a command that fails unless the shell variable names one of `hosts`.
 * @param facts further shell variables to set for the matching host, such as its address
 */
export function hostVariableCheck(
  variable: 'lost' | 'through',
  hosts: readonly SiteHost[],
  facts?: (at: SiteHost) => Readonly<Record<string, string>>,
): string {
  const cases =
    facts === undefined
      ? [`${hosts.map(({ name }) => sh(name)).join(' | ')}) ;;`]
      : hosts.map((at) => {
          const values = Object.entries(facts(at)).map(([name, value]) => assignment(name, value));
          return `${sh(at.name)}) ${values.join(' ')} ;;`;
        });
  const other = failWithMessage(`${variable}=$${variable} is none of the hosts for this chapter`);
  return `case $${variable} in ${cases.join(' ')} *) ${other} ;; esac`;
}

/** One line that runs a command on each host that `$lost` does not list, and stops at a failure. */
export function onSurvivingHosts(
  hosts: readonly SiteHost[],
  line: (at: SiteHost) => string,
): string {
  return shellLoopOverHosts(
    hosts,
    (at) => `case " $lost " in (*" $host "*) ;; (*) ${line(at)} || exit ;; esac`,
  );
}

/**
 * Returns a shell loop that runs `line` for each host listed in `$lost`, and stops at a failure.
 */
export function onLostHosts(hosts: readonly SiteHost[], line: (at: SiteHost) => string): string {
  return shellLoopOverHosts(
    hosts,
    (at) => `case " $lost " in *" $host "*) { ${line(at)}; } || exit ;; esac`,
  );
}

/**
 * The start of a chapter that replaces a host: its variables, and a guard against a wrong name.
 * @param isInstalled a command that passes on a working host, and fails on a new one
 */
export function lostHostPreamble(
  hosts: readonly SiteHost[],
  isInstalled: string,
  facts?: (at: SiteHost) => Readonly<Record<string, string>>,
):
  | { items: (StepText | StepCommands)[]; lost: SiteHost; through: SiteHost | undefined }
  | undefined {
  const [first, second] = hosts;
  if (first === undefined) return undefined;
  const lost = { ...shellVariableHost('lost', first), address: '$address' };
  const through = second && shellVariableHost('through', second);
  const variablesOf = (at: SiteHost) => ({
    address: urlHost(at.address ?? at.name),
    ...facts?.(at),
  });
  const stillRuns = onHost(lost, isInstalled);
  return {
    lost,
    through,
    items: [
      stepText(
        second === undefined
          ? {
              en: 'Enter the name of the lost host. Run all the following blocks in the same shell:',
            }
          : {
              en: 'Enter the names of the lost host and a healthy host. Run all the following blocks in the same shell:',
            },
      ),
      shellVariablesBlock({ lost: first.name, ...(second && { through: second.name }) }),
      stepText({
        en: 'This check fails if you entered a wrong name or the lost host is still running. Continue only if it passes:',
      }),
      stepCommands(
        hostVariableCheck('lost', hosts, variablesOf),
        ...(through ? [hostVariableCheck('through', hosts), onHost(through, isInstalled)] : []),
        `if ${stillRuns} 2>/dev/null; then ${failWithMessage('$lost still runs: switch it off first')}; fi`,
      ),
    ],
  };
}

/** Returns a shell loop that runs `line` for each of `hosts`, and stops at a failure. */
export function onHostsInTurn(hosts: readonly SiteHost[], line: (at: SiteHost) => string): string {
  return shellLoopOverHosts(hosts, (at) => `${line(at)} || exit`);
}

/** A block that runs commands for one node after the other, and stops at a failure. */
export function forEachNode(
  nodes: readonly SiteHost[],
  lines: (at: SiteHost) => readonly string[],
): StepCommands {
  const [first, second] = nodes;
  if (first === undefined || second === undefined) return stepCommands(...nodes.flatMap(lines));
  const body = chainCommands(lines(shellVariableHost('node', first)));
  return {
    commands: [
      `(for node in ${nodes.map(({ name }) => sh(name)).join(' ')}; do`,
      ...body.map((line, at) => `  ${line}${at === body.length - 1 ? ' || exit' : ''}`),
      'done)',
    ],
  };
}

/**
 * Returns a `for host in …` loop. It runs in a subshell, so that `exit` does not close the
 * operator's shell.
 */
function shellLoopOverHosts(hosts: readonly SiteHost[], body: (at: SiteHost) => string): string {
  const [first] = hosts;
  if (first === undefined) return 'true';
  const names = hosts.map(({ name }) => sh(name)).join(' ');
  return `(for host in ${names}; do ${body(shellVariableHost('host', first))}; done)`;
}
