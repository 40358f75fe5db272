import { toolVersion } from '../../design/model/version.ts';
import { shellComments, hereDocument, script } from '../../format/shell.ts';
import { collectOnHost } from './collect-on-host.ts';

/** The path and first line of the file in which `collect.sh` records what it found on a host. */
export const hostRecord = { path: 'etc/quorate/collected.txt', title: '# Collected by Quorate.' };

const shellTemplateLines = (text: string): string[] => text.replaceAll('@{', '${').split('\n');

/** Returns `collect.sh`, which takes ssh logins (`USER@HOST`) as arguments. */
export function standaloneCollectScript(): string {
  return script(
    [
      `Made by Quorate ${toolVersion}.`,
      'sh collect.sh [-p PORT] [-J JUMP_HOST] [-i KEY] FOLDER USER@HOST...',
      'Name every master, worker, etcd member and load balancer. A user other than root needs sudo without ' +
        'a password. “local” stands for this computer.',
      'Copies static pods, units, and the configs of HAProxy, NGINX and keepalived with their includes ' +
        'and check scripts, and the “server” line of kubelet.conf. Asks for the nodes, the ConfigMap of kubeadm and the members of etcd.',
      'Changes nothing on the hosts, and copies no key, kubeconfig or notify script. Replaces passwords and ' +
        'tokens at known keys. Check scripts can contain others, so it names them at the end.',
      'Then drop FOLDER on the page of Quorate, or run: quorate import FOLDER',
    ],
    [...shellTemplateLines(withLogins), ...collectorShellFunctions(), 'collect_all "$@"'],
  );
}

const withLogins = String.raw`usage() {
    echo "usage: sh collect.sh [-p PORT] [-J JUMP_HOST] [-i KEY] FOLDER USER@HOST..." >&2
    exit 2
}
port='' jump='' key=''
while getopts p:J:i: option; do
    case $option in
        p) port=$OPTARG ;;
        J) jump=$OPTARG ;;
        i) key=$OPTARG ;;
        *) usage ;;
    esac
done
shift $((OPTIND - 1))
[ $# -ge 2 ] || usage
folder=$1
shift
case $folder in *@*) [ -d "$folder" ] || usage ;; esac
for login; do case $login in '' | -*) usage ;; esac; done
# shellcheck disable=SC2016
as_root='if [ "$(id -u)" = 0 ]; then sh -s; else sudo -n sh -s; fi'
reach() {
    if [ "$1" = local ]; then sh -c "$as_root"; return; fi
    # shellcheck disable=SC2029
    ssh -o ConnectTimeout=10 -o ServerAliveInterval=15 @{port:+-p "$port"} @{jump:+-J "$jump"} \
        @{key:+-i "$key"} "$1" "sh -c '$as_root'"
}
name_of() { printf %s "@{2:-@{1#*@}}"; }`;

function collectorShellFunctions(): string[] {
  return [
    'on_host() {',
    '    echo "salt=$salt"',
    hereDocument('cat', collectOnHost),
    '}',
    ...shellComments('Reads what a host has printed, and writes it to the folder $to.'),
    ...shellTemplateLines(store),
  ];
}

const store = String.raw`store() {
    target=/dev/null count=0
    while IFS= read -r line; do
        case $line in
            " "*) printf '%s\n' "@{line# }" >>"$target" ;;
            "file "*/../*) target=/dev/null ;;
            "file /"*)
                target=$to@{line#file } count=$((count + 1))
                mkdir -p -- "@{target%/*}"
                : >"$target"
                ;;
            unended)
                text=$(cat -- "$target")
                printf %s "$text" >"$target"
                ;;
            "note "*) printf '%s\n' "@{line#note }" >>"$to/$record" ;;
        esac
    done
    [ -z "$(find "$to" -type f -size 0)" ] || return 1
    echo "$name: collected, files: $count"
}
collect() {
    said=$(on_host | reach "$1") && [ "$(printf '%s\n' "$said" | tail -n 1)" = end ] || said=
    name=$(name_of "$1" "$(printf '%s\n' "$said" | sed -n 's/^name //p' | head -n 1)" |
        tr -c 'A-Za-z0-9.-' _ | sed 's/^[.-]*//')
    # Hosts from one image can have one name.
    case $taken in *"/$name/"*) name=$name-$(printf %s "@{1#*@}" | tr -c 'A-Za-z0-9' -) ;; esac
    taken=$taken$name/ to=$folder/@{name:-host}
    if [ -e "$to" ] && [ ! -f "$to/$record" ]; then
        echo "$to exists, and this script did not write it. Choose another folder." >&2
        exit 2
    fi
    start_folder
    if [ -z "$said" ]; then
        give_up "Check that ssh works, and that sudo asks for no password."
    elif printf '%s\n' "$said" | store; then
        copied=$copied$(sed -n 's/^script //p' "$to/$record" | while IFS= read -r path; do printf '\n  %s' "$to$path"; done)
    else
        give_up "Its files came out empty. Check that the host has awk and sed, and that this disk has room."
    fi
}
# A file of an earlier run would hide that the host no longer has it.
start_folder() {
    rm -rf -- "$to"
    mkdir -p -- "$to/@{record%/*}"
    printf '%s\n' '${hostRecord.title}' "host $name" >"$to/$record"
}
give_up() {
    start_folder
    echo unreached >>"$to/$record"
    echo "$name: not collected. $1" >&2
    failed=1
}
collect_all() {
    umask 077
    case $folder in -*) folder=./$folder ;; esac
    # An earlier run can have named a host that it did not reach after its login.
    for old in "$folder"/*/"$record"; do
        ! grep -qsx unreached "$old" || rm -rf -- "@{old%/"$record"}"
    done
    for login; do collect "$login"; done
    [ -z "$copied" ] || printf '%s\n' "These scripts can contain secrets. Read them before you share the folder:$copied"
    exit "$failed"
}
record=${hostRecord.path} taken=/ failed=0 copied=''
# The salt is not kept. Within one run, equal VRRP passwords get equal digests.
salt=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')`;
