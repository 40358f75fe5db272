import { message, type Language, type Message } from '../../design/model/message.ts';
import { isRoot, usualAccess, type Access } from '../../design/site/access.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { assignment, shellComments, script, sh } from '../../format/shell.ts';
import { joinFileLines } from '../../format/text.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { BundleFile, Exporter } from '../exporter.ts';
import { runnerScriptLines } from '../runner/runner-files.ts';
import { messageShellFunction } from '../runner/texts.ts';

/** Writes `on` and `ssh_config`, the only files with the ssh login for the hosts. */
export const loginExporter: Exporter = {
  id: 'login',
  title: { en: 'Login' },
  export: ({ header, site, language }) => ({
    files: site.hosts.length === 0 ? [] : sshHelperFiles(header, site.access, site.hosts, language),
    notes: [],
  }),
};

/** Says as whom `on` logs in, for the README and the runbook. */
export function describeLogin(access: Access): Message {
  return isRoot(access)
    ? message({
        en: 'You must be able to log in to every host as root with your SSH key. If root login is disabled, as it is in many OS images, set “SSH user” (`cluster.sshUser`) in the design and export again.',
      })
    : message(
        {
          en: 'You must be able to log in to every host as {user} with your SSH key, and that user needs passwordless sudo.',
        },
        { user: inlineCode(access.user) },
      );
}

/**
 * Maps each host name to the address that the script `on` connects to. If two hosts have the same
 * name, the last one wins.
 */
export function addressesByName(hosts: readonly SiteHost[]): ReadonlyMap<string, string> {
  return new Map(hosts.map(({ name, address }) => [name, address ?? name]));
}

/**
 * Returns the script `on` and its `ssh_config`, for a bundle or a plan. `remote.ts` writes the
 * commands that use them.
 */
export function sshHelperFiles(
  header: string,
  { user, port, jumpHost }: Access,
  hosts: readonly SiteHost[],
  language: Language,
): BundleFile[] {
  const addresses = addressesByName(hosts);
  // A plan calls a host by its address if a new host takes its name.
  const replaced = hosts.flatMap(({ name, address = name }) =>
    addresses.get(name) === address
      ? []
      : `        ${sh(address)}) address=$1 ${assignment('host_name', name)} ;;`,
  );
  const content = script(
    [header, ...usage],
    [
      assignment('user', user),
      assignment('port', port === usualAccess.sshPort ? '' : port),
      assignment('jump', jumpHost ?? ''),
      'find_address() {',
      '    host_name=$1',
      '    case $1 in',
      ...Array.from(
        addresses,
        ([name, address]) => `        ${sh(name)}) ${assignment('address', address)} ;;`,
      ),
      ...new Set(replaced),
      `        '' | *[!0-9a-f.:]*) fail "$1 is not a host of this design" ;;`,
      '        *.*.*.* | *:*) address=$1 ;;',
      '        *) fail "$1 is not a host of this design" ;;',
      '    esac',
      '}',
      ...messageShellFunction('on', language),
      ...runnerScriptLines('on'),
    ],
  );
  return [
    { path: 'on', content, mode: 0o755, syntax: 'shell' },
    { path: 'ssh_config', content: sshConfig(header), mode: 0o644, syntax: 'text' },
  ];
}

const usage = [
  'Runs a command as root on hosts of this design, with umask 022 and without proxy variables. ' +
    'HOSTS are names or addresses, with commas between them. They run one after the other, until ' +
    'the first failure.',
  "./on HOSTS [name=VALUE...] 'COMMAND': $host is the name of the host. A single host gets your input.",
  './on HOSTS <SCRIPT',
  "./on HOSTS --send PATH: copies PATH to the home folder. PATH may end with '$host'.",
  './on HOSTS --login: checks the login, and then sudo.',
  './on HOSTS --forget: forgets the ssh key of a host that was installed again.',
  'Before HOSTS: --each goes on after a failure. --together runs eight hosts at a time. ' +
    '--input gives your input, which must be text, to every host.',
];

/**
 * Returns `ssh_config`. The options are in a file, because ssh does not apply command-line options
 * to the jump host.
 */
function sshConfig(header: string): string {
  return joinFileLines([
    ...shellComments(
      header,
      'The script “on” uses this file. Your own settings come first, and win over those below. ' +
        'The address and the user always come from the design, so your User line has no effect on its hosts. ' +
        'A jump host or a port other than 22 in the design wins, too.',
    ),
    'Include ~/.ssh/config',
    'Include /etc/ssh/ssh_config',
    'Host *',
    ...[
      ...shellComments(
        'Saves the key of an unknown host without a question. Refuses a changed key.',
      ),
      'StrictHostKeyChecking accept-new',
      ...shellComments('Fails instead of asking for a password. Load your key with ssh-add.'),
      'BatchMode yes',
      'ConnectTimeout 10',
      ...shellComments('Ends a broken connection after a minute.'),
      'ServerAliveInterval 15',
      'ServerAliveCountMax 4',
    ].map((line) => `    ${line}`),
  ]);
}
