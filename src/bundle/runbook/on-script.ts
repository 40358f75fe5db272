import { usualAccess, type Access } from '../../design/site/access.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { assignment, shellComments, script, sh } from '../../format/shell.ts';
import { fileText } from '../../format/text.ts';
import type { BundleFile, Exporter } from '../exporter.ts';

/** `on` and `ssh_config`: the only files that know how to log in to the hosts. */
export const loginExporter: Exporter = {
  id: 'login',
  title: { en: 'Login' },
  export: ({ header, site }) => ({
    files: site.hosts.length === 0 ? [] : loginFiles(header, site.access, site.hosts),
    notes: [],
  }),
};

/** The address under which `on` reaches each name. Of hosts with one name, the last counts. */
export function addressesByName(hosts: readonly SiteHost[]): ReadonlyMap<string, string> {
  return new Map(hosts.map(({ name, address }) => [name, address ?? name]));
}

/** The files for the folder of a bundle or a plan. `remote.ts` writes the commands that use them. */
export function loginFiles(
  header: string,
  { user, port, jumpHost }: Access,
  hosts: readonly SiteHost[],
): BundleFile[] {
  const content = script(
    [header, ...usage],
    [
      assignment('user', user),
      assignment('port', port === usualAccess.sshPort ? '' : port),
      assignment('jump', jumpHost ?? ''),
      'find_address() {',
      '    case $1 in',
      ...Array.from(
        addressesByName(hosts),
        ([name, address]) => `        ${sh(name)}) ${assignment('address', address)} ;;`,
      ),
      ...body.split('\n'),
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
  './on HOSTS --forget: forgets the ssh key of a host that was installed again.',
  'Before HOSTS: --each goes on after a failure. --together runs eight hosts at a time. ' +
    '--input gives your input, which must be text, to every host.',
];

/** A file, because options on the command line do not reach the connection to a jump host. */
function sshConfig(header: string): string {
  return fileText([
    ...shellComments(
      header,
      'The script “on” uses this file. Your own settings come first, and win.',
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

/** Eight at a time, because the sshd of a jump host drops connections when ten log in at once. */
const body = String.raw`        '' | *[!0-9a-f.:]*) fail "$1 is not a host of this design" ;;
        *.*.*.* | *:*) address=$1 ;;
        *) fail "$1 is not a host of this design" ;;
    esac
}
fail() { echo "on: $*" >&2; exit 2; }
each=no together=no shared=no input=
while :; do
    case @{1:-} in
        --each) each=yes ;;
        --together) together=yes ;;
        --input) shared=yes ;;
        '' | -*) fail "usage: ./on [--each] [--together] [--input] HOST[,HOST...] ['COMMAND' | --send PATH | --forget]" ;;
        *) break ;;
    esac
    shift
done
list=$1
shift
quote() { printf '%s\n' "$1" | sed "s/'/'\\\\''/g"; }
variables=
while [ $# -gt 1 ]; do
    case @{1%%=*} in "$1" | '' | *[!a-z_]*) break ;; esac
    variables="$variables@{1%%=*}='$(quote "@{1#*=}")'; "
    shift
done
action=@{1:-} path=@{2:-} command=@{*:-} what=@{*:-}
case $action in
    --send) [ -n "$path" ] || fail "--send needs a path" ;;
    '') command='sh -s' shared=yes ;;
esac
set -f
IFS=,
# shellcheck disable=SC2086
set -- $list
unset IFS
for host; do find_address "$host"; done
case $0 in */*) cd -- "@{0%/*}" ;; esac
proxies='http_proxy https_proxy ftp_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY'
quoted=$(quote "$variables$command")
[ "$user" = root ] && sudo= || sudo='sudo -n '

# Replaces the shell that calls it.
connect() {
    exec 4>&-
    find_address "$host"
    case $action in
        --forget)
            [ -z "$port" ] || address="[$address]:$port"
            ssh-keygen -F "$address" >/dev/null 2>&1 || exit 0
            exec ssh-keygen -R "$address"
            ;;
        --send)
            case $path in *\$host) path=@{path%\$host}$host ;; esac
            case $address in *:*) address="[$address]" ;; esac
            exec scp -F ssh_config @{port:+-P "$port"} @{jump:+-J "$jump"} -pr "./$path" "$user@$address:"
            ;;
    esac
    exec ssh -F ssh_config @{port:+-p "$port"} @{jump:+-J "$jump"} "$user@$address" \
        "@{sudo}sh -c 'unset $proxies; umask 022; export host=$host; $quoted'"
}
# setup.sh shows these lines as its progress.
report() { [ -z "@{ON_REPORTS:-}" ] || printf '%s\n' "$*" >&4; }
failed=0 failed_on=
finish() { report ended "$failed_on"; exit "$failed"; }
ended() {
    failed=$1 failed_on=$failed_on@{failed_on:+,}$host
    if [ "$1" = 255 ]; then
        find_address "$host"
        echo "$host: no answer from $user@$address" >&2
    elif [ "$list" != "$host" ]; then
        echo "$host: failed" >&2
    fi
}

if [ $# = 1 ] && [ "$together" = no ]; then
    report begins "$host" "$what"
    (connect) || ended $?
    finish
fi
[ "$shared" = no ] || input=$(cat)
if [ "$together" = no ]; then
    for host; do
        echo "$host:" >&2
        report begins "$host" "$what"
        printf '%s\n' "$input" | (connect) || ended $?
        [ "$failed" = 0 ] || [ "$each" = yes ] || break
    done
    finish
fi
outputs=$(mktemp -d) running=
trap 'rm -rf "$outputs"' EXIT
trap 'for job in $running; do kill "@{job%%=*}" 2>/dev/null || :; done; exit 130' HUP INT TERM
while [ $# -gt 0 ] && { [ "$failed" = 0 ] || [ "$each" = yes ]; }; do
    running='' broken='' batch=''
    for _ in 1 2 3 4 5 6 7 8; do
        [ $# -gt 0 ] || break
        host=$1
        shift
        printf '%s\n' "$input" | connect >"$outputs/$host" 2>&1 &
        running="$running $!=$host" batch=$batch@{batch:+,}$host
    done
    report begins "$batch" "$what"
    # The hosts that failed come last, where a reader looks first.
    for job in $running; do
        host=@{job#*=}
        if wait "@{job%%=*}"; then sed "s/^/$host: /" "$outputs/$host"; else broken="$broken $?=$host"; fi
    done
    for job in $broken; do
        host=@{job#*=}
        sed "s/^/$host: /" "$outputs/$host"
        ended "@{job%%=*}"
    done
done
finish`.replaceAll('@{', '${');
