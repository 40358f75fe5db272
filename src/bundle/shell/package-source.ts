import { stableFolder } from '../../design/site/package-source.ts';
import { command, type ShellWord } from '../../format/shell.ts';

/** The files in which a node has the source. */
export const sourceFiles = {
  apt: '/etc/apt/sources.list.d/kubernetes.list',
  dnf: '/etc/yum.repos.d/kubernetes.repo',
} as const;

/** Installs packages that the source excludes, so that no upgrade of the system changes them. */
export const dnfInstall = 'dnf install -y --setopt=disable_excludes=kubernetes';

/** On a new host, automatic updates can hold the lock of dpkg for minutes. */
export const aptInstall = 'apt-get install -y -o DPkg::Lock::Timeout=600';

/** Defines `apt_update`. The lists have a lock of their own, for which apt never waits. */
export const defineAptUpdate: readonly string[] = [
  'apt_update() {',
  '    tries=0',
  '    until said=$(LC_ALL=C apt-get update 2>&1); do',
  '        tries=$((tries + 1))',
  '        case $said in *"Could not get lock"*) ;; *) tries=120 ;; esac',
  '        [ "$tries" -lt 120 ] || { echo "$said" >&2; return 1; }',
  '        sleep 5',
  '    done',
  '    echo "$said"',
  '}',
];

/** Like `apt_update`, in one line for a host that has no script. */
export function aptUpdate(...options: readonly string[]): string {
  const update = ['LC_ALL=C apt-get update', ...options].join(' ');
  return `(for _ in $(seq 120); do said=$(${update} 2>&1) && exit; echo "$said"; echo "$said" | grep -q "Could not get lock" || break; sleep 5; done; exit 1)`;
}

/**
 * One command that edits the source of a node, and then runs that of its package manager.
 * @param edit an expression of sed
 */
export function withEditedSource(
  edit: ShellWord,
  then: Readonly<Record<keyof typeof sourceFiles, string>>,
): string {
  const sed = command('sed', '-i', '-E', edit);
  const { apt, dnf } = sourceFiles;
  return `if [ -e ${dnf} ]; then ${sed} ${dnf} && ${then.dnf}; else ${sed} ${apt} && ${then.apt}; fi`;
}

/** Points a node to another source. Fails if the node cannot read the list of packages there. */
export function changeSource(mirror: string | undefined): string {
  return withEditedSource(`s#https?://[^ ]*/(v1\\.[0-9]+/)#${stableFolder(mirror)}/\\1#`, {
    apt: aptUpdate('-o', 'APT::Update::Error-Mode=any'),
    dnf: 'dnf makecache -y --refresh --repo kubernetes --setopt=kubernetes.skip_if_unavailable=0',
  });
}
