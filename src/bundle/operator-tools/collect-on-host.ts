/**
 * This file has the part of `collect.sh` that runs on a host. Its templates write `@{` for the
 * shell's `${`.
 */
import {
  installerPaths,
  allInstallerPaths,
} from '../../design/model/control-plane/installer-paths.ts';
import { command } from '../../format/shell.ts';

const listExistingFiles = (paths: readonly string[]): string => command('existing', ...paths);
const { kubeadm, k3s, rke2 } = installerPaths;

/**
 * Defines the shell filter `without_secrets`. It replaces the values of known secret keys with
 * `removed`, keeping the file's syntax, and indents each line by one space. A value that starts
 * with `$` is only a reference, so it is kept.
 */
const withoutSecrets = String.raw`without_secrets() {
    awk -v q="'" '
        function is_secret(key) {
            key = tolower(key)
            return key ~ /(token|password|passwd|peerpass|secret|bgp_peers|(certificate|secret|access|api)[-_]?key)$/ &&
                key !~ /cluster[-_]token$/
        }
        function after_keys(text,    done, key) {
            while (match(text, /--[A-Za-z0-9-]+ +|[A-Za-z0-9_-]+=/)) {
                key = substr(text, RSTART, RLENGTH)
                done = done substr(text, 1, RSTART - 1) key
                text = substr(text, RSTART + RLENGTH)
                if (!is_secret(substr(key, 1, match(key, /[ =]/) - 1)) || text ~ /^"?[$]|^--/) continue
                if (match(text, "^(\"[^\"]*\"|" q "[^" q "]*" q "|[^ \t\"\\\\" q "]+)")) {
                    done = done "removed"
                    text = substr(text, RLENGTH + 1)
                }
            }
            return done text
        }
        {
            indent = match($0, /[^ ]/)
            if (depth && (indent == 0 || indent > depth)) next
            depth = 0
            if (match($0, /^[ #-]*"?[A-Za-z0-9_.-]+"?: +[^ ]/)) {
                head = substr($0, 1, RLENGTH - 1)
                key = head
                gsub(/^[ #"-]*|[": ]*$/, "", key)
                value = substr($0, length(head) + 1)
                gsub("[\" ," q "]", "", value)
                if ((is_secret(key) || (key == "value" && named)) && value !~ /^(true|false)$/) {
                    depth = match(head, /[^ -]/)
                    $0 = head ($0 ~ /",$/ ? "\"removed\"," : "\"removed\"")
                }
                named = key == "name" && is_secret(value)
            }
            print " " after_keys($0)
        }' |
        sed -E -e 's/(stats[[:space:]]+auth[[:space:]]+).*/\1removed:removed/' \
            -e 's/^([[:space:]#]*user[[:space:]].*password[[:space:]]+)[^[:space:]]+/\1removed/' \
            -e 's/((Bearer|Basic)\\? +)[A-Za-z0-9._~+/=-]{8,}/\1removed/g' \
            -e 's/((ETCDCTL_USER=|(curl|etcdctl)( [^|;]*)? (--user[= ]|-u ))"?[A-Za-z0-9_.@-]+:)[^$" '"'"'][^" '"'"']*/\1removed/g' \
            -e 's#(://[^/:@ ]*:)[^ ]+@#\1removed@#g'
}`;

const readFiles = String.raw`note() { notes="$notes$*$nl"; }
has() { printf '%s\n' "$1" | grep -Eq -- "$2"; }
pick() { printf '%s\n' "$1" | sed -nE "$2"; }
# The files that match the patterns.
existing() (
    set +f
    for pattern; do
        for file in "$root"$pattern; do [ ! -f "$file" ] || printf '%s\n' "@{file#"$root"}"; done
    done
)
is_private() { grep -Eqs 'PRIVATE KEY-|client-key-data|"?current-context"?:' "$root$1"; }
# text_of FILE [FOLDER [OUTER FILES]]: with FOLDER, the included files are put in their places.
text_of() (
    if is_private "$1"; then echo "# $1 has a key or is a kubeconfig, and was not copied."; exit; fi
    sed -E '/^[^#]*[{;][[:space:]]*include[[:space:]]/s/include[[:space:]][^;]*;/\n&\n/g' "$root$1" |
        while IFS= read -r line || [ -n "$line" ]; do
            case $line in
                *auth_pass[\ "$tab"]*)
                    # keepalived uses 8 characters. Without the salt, the digest tells nothing.
                    word=$(pick "@{line#*auth_pass}" 's/^[[:space:]]*("([^"]{1,8})|([^#![:space:]]{1,8})).*/\2\3/p')
                    line="@{line%%auth_pass*}auth_pass $(printf %s "$salt$word" | sha256sum | cut -c 1-8)"
                    ;;
                *include*mime.types* | *include*module* | *include*_params*) ;;
                *include*)
                    wanted=$(pick "$line" 's/^[[:space:]]*include[a-z]?[[:space:]]+"?([^";[:space:]]+).*/\1/p')
                    if [ -n "$wanted" ] && [ $# -ge 2 ] && [ $# -le 5 ]; then
                        case $wanted in /*) ;; *) wanted=$2/$wanted ;; esac
                        for inner in $(existing "$wanted"); do
                            case "$nl$*$nl" in *"$nl$inner$nl"*) continue ;; esac
                            printf '# Included from %s:\n' "$inner"
                            (outer=$1 base=$2; shift 2; text_of "$inner" "$base" "$outer" "$@")
                        done
                        continue
                    fi
                    ;;
            esac
            printf '%s\n' "$line"
        done
)
# send PATH TEXT
send() {
    case $sent in *"$nl$1$nl"*) return ;; esac
    sent=$sent$1$nl all=$all$nl$2
    printf 'file %s\n' "$1"
    printf '%s\n' "$2" | without_secrets
}
# copy FILE: leaves its text in $text.
copy() {
    text=
    if is_private "$1" || [ ! -r "$root$1" ]; then note "unread $1"; return; fi
    text=$(text_of "$@")
    send "$1" "$text"
}
runs() { case "$nl$processes$nl" in *"$nl$1$nl"*) ;; *) false ;; esac; }
# Linux keeps 15 characters of the name of a process.
found() {
    if runs "$(printf %.15s "$1")"; then note "runs $1"; else note "stopped $1"; fi
    programs="$programs $1 "
}
# given PROGRAM FLAGS: one line for each process, with the paths after these flags.
given() {
    runs "$1" || return 0
    for file in $(set +f; grep -lxs -- "$1" "$root"/proc/[0-9]*/comm); do
        tr '\0' ' ' <"@{file%comm}cmdline" | grep -oE -- " ($2)[ =]/[^ ]+" | sed 's/^[^/]*//' | tr '\n' ' '
        echo
    done 2>/dev/null | sort -u
}
words() { printf '%s\n' "$*" | tr ' ' '\n'; }`;

const readPrograms = String.raw`static_pods() {
    for pod in $(${listExistingFiles(kubeadm.pods)}); do
        images=$(grep -E '^[ -]*"?image"?:' "$root$pod")
        for program in kube-apiserver kube-controller-manager kube-scheduler etcd kube-vip keepalived; do
            has "$images" "[ /\"]$program(-amd64|-arm64|-iptables)?([:@\"]|\$)" || continue
            copy "$pod"
            [ "$program" = keepalived ] || found "$program"
            [ "$program" != etcd ] || etcd=$text etcd_pod=yes
        done
        for path in $(sed -nE 's/^[ -]*path: *"?(\/[^" ]+).*/\1/p' "$root$pod"); do
            case $images:$path in
                *haproxy*:*.cfg) haproxy=$haproxy$nl$path ;;
                *haproxy*:*) haproxy=$haproxy$nl$path/haproxy.cfg ;;
                *nginx*:*.conf) nginx=$nginx$nl$path ;;
                *nginx*:*) nginx=$nginx$nl$path/nginx.conf ;;
            esac
        done
    done
}
units() {
    for program in etcd kube-apiserver kube-controller-manager kube-scheduler; do
        unit=$(existing "/etc/systemd/system/$program.service" "/usr/lib/systemd/system/$program.service" \
            "/lib/systemd/system/$program.service" | head -n 1)
        case $programs in *" $program "*) continue ;; esac
        # The unit of a package that nobody has started says nothing.
        case $unit in /etc/*) ;; '') continue ;; *) runs "$(printf %.15s "$program")" || continue ;; esac
        own=$(for part in "$unit" $(existing "/etc/systemd/system/$program.service.d/*.conf"); do text_of "$part"; done)
        send "/etc/systemd/system/$program.service" "$own"
        for part in $(existing $(pick "$own" 's/^EnvironmentFile=-?//p' | sed "s/%p/$program/") \
            $(pick "$own" 's/^[^#]*--config-file[ =]"?([^" ]+).*/\1/p')); do
            copy "$part"
            own=$own$nl$text
        done
        found "$program"
        [ "$program" != etcd ] || etcd=$own
    done
}
rancher() {
    for part in $(${listExistingFiles(allInstallerPaths(['configs']))}); do
        copy "$part"
        installer=yes
    done
    for unit in $(${listExistingFiles(k3s.unit)}); do
        # The installer writes each word on its own line, so a secret would be apart from its flag.
        own=$(for part in "$unit" $(existing "$unit.d/*.conf"); do text_of "$part"; done |
            sed -E -e ':a' -e '/\\$/{' -e '$!N' -e 's/[[:space:]]*\\\n[[:space:]]*/ /' -e 'ta' -e '}' |
            sed -E "/^ExecStart=/{ s/[\"'](-[a-z0-9-]+)[\"']/\\1/g; s/'(-[a-z0-9-]+=)/\\1'/g; s/ -t([ =])/ --token\\1/; }")
        # The other variables can be any secret.
        send "$unit" "$own$nl$(sed -nE 's/^K3S_(DATASTORE_ENDPOINT|CLUSTER_INIT|NODE_NAME|URL)=/Environment=&/p' "$root$unit.env" 2>/dev/null)"
        if runs k3s; then note "runs k3s"; else note "stopped k3s"; fi
    done
    for part in $(${listExistingFiles([...k3s.pods, ...rke2.pods, ...allInstallerPaths(['addons'])])}); do
        case $part in *.yaml | *.yml | *.json) ;; *) continue ;; esac
        grep -Eqs '^[^#]*image"?:.*kube-vip(-iptables)?([:@"]|$)' "$root$part" || continue
        if grep -Eq 'kind"?: *"?Secret' "$root$part"; then note "unread $part"; else copy "$part"; fi
        if runs kube-vip; then note "runs kube-vip"; else note "stopped kube-vip"; fi
    done
}
# Only the address of the API, because the rest of this kubeconfig can hold a key.
kubelet_server() {
    part=/etc/kubernetes/kubelet.conf
    text=$(sed -nE 's|^[[:space:]]*"?server"?: *.?(https?://)([^ /]*@)?([][:alnum:].:_[-]+).*|server: \1\3|p' "$root$part" 2>/dev/null)
    if [ -n "$text" ]; then send "$part" "$text"; elif grep -qs server "$root$part"; then note "unread $part"; fi
}
# Whether HAProxy itself refuses these arguments. Its message stays here, because it can quote a secret.
haproxy_refuses() {
    # A static pod has its own HAProxy, and only the service has the values of variables.
    [ -z "$haproxy" ] && [ "$(id -u)" = 0 ] && ! has "$text" '^[^#]*[$][{A-Za-z_]' || return 1
    answer=$(timeout 30 haproxy -W -c "$@" 2>&1)
    [ $? = 1 ] && has "$answer" '^\[ALERT\]' && ! has "$answer" 'Permission denied|not permitted'
}
haproxy_files() {
    text= last= paths=$(words "$1")
    set --
    for part in $(for path in $paths; do existing "$path" "$path/*.cfg"; done); do
        case $sent in *"$nl$part$nl"*) return ;; esac
        if [ -z "$last" ]; then first=$part; else text="$text$nl# Also loaded from $part:$nl"; fi
        text=$text$(text_of "$part") last=$part
        set -- "$@" -f "$root$part"
    done
    [ -n "$last" ] || return 0
    send "$first" "$text"
    # HAProxy rejects a file whose last line is not ended, so the copy must show that.
    [ -z "$(tail -c 1 "$root$last")" ] || echo unended
    found haproxy
    ! haproxy_refuses "$@" || note "rejected $first"
}
load_balancers() {
    for list in $(given haproxy -f) $haproxy; do haproxy_files "$list"; done
    case $programs in *" haproxy "*) ;; *) haproxy_files /etc/haproxy/haproxy.cfg ;; esac
    list=$(existing $(words "$(given nginx -c)") $nginx)
    for part in @{list:-$(existing /etc/nginx/nginx.conf)} $(existing '/etc/*lb/conf/*lb.conf'); do
        text=$(text_of "$part" "@{part%/*}")
        # Other web servers on the host are no part of the control plane.
        has "$text" '6443|^[^#]*stream[[:space:]]*\{' || continue
        send "$part" "$text"
        case $part in *lb/conf/*) ;; *) found nginx ;; esac
    done
    list=$(existing $(words "$(given keepalived '-f|--use-file')"))
    for part in @{list:-$(existing /etc/keepalived/keepalived.conf)}; do
        copy "$part" "@{part%/*}"
        found keepalived
        device=$(pick "$text" 's/^[[:space:]]*interface[[:space:]]+([^[:space:]]+).*/\1/p' | head -n 1)
        notifiers=$(scripts_in "$(pick "$text" '/^[[:space:]]*notify[a-z_]*[[:space:]]/p')")
        scripts "$(pick "$text" '/^[[:space:]]*(script|misc_path)[[:space:]]/p')"
        # Notify scripts often have the credentials of a provider or a chat, so they stay here.
        for script in $notifiers; do
            note "notify $script"
            ! grep -Es '^[^#]*(haproxy|nginx)' "$root$script" | grep -Eq 'st(op|art)|kill' || note "switches $script"
        done
    done
}
# The scripts that a text names. Programs of the system are left out.
scripts_in() {
    for script in $(existing $(printf '%s\n' "$1" | grep -v '^[[:space:]]*#' | grep -oE '/[[:alnum:]_./-]+' | sort -u)); do
        case $script in
            *..*) continue ;;
            *.sh) ;;
            /bin/* | /sbin/* | /usr/bin/* | /usr/sbin/* | /proc/* | /sys/*) continue ;;
            *) [ "$(head -c 2 "$root$script" | tr -d '\0')" = '#!' ] || continue ;;
        esac
        printf '%s\n' "$script"
    done
}
# Copies them, and those that they name.
scripts() {
    for script in $(scripts_in "$1"); do
        case $sent$notifiers$nl in *"$nl$script$nl"*) continue ;; esac
        copy "$script"
        [ -z "$text" ] || note "script $script"
        scripts "$text"
    done
}`;

const askCluster = String.raw`# ask NAME COMMAND: leaves out annotations, which can have secrets, and the long lists of images.
ask() {
    name=$1
    shift
    if ! text=$(timeout 30 "$@" 2>/dev/null); then note "unanswered $name"; return; fi
    send "/etc/quorate/$name" "$(printf '%s\n' "$text" | awk '
        depth && (match($0, /[^ -]/) > depth || $0 == "") { next }
        { depth = /^ *(annotations|images):$/ ? match($0, /[^ ]/) : 0 }
        !depth')"
}
kubernetes() {
    config=$(${listExistingFiles(allInstallerPaths(['kubeconfig']))} | head -n 1)
    case $config:$programs in :*" kube-apiserver "*) config=$(existing /root/.kube/config) ;; esac
    [ -n "$config" ] || return 0
    cache=$(mktemp -d) || return 0
    set -- kubectl --kubeconfig "$root$config" --cache-dir "$cache" --request-timeout 10s -o yaml get
    ask nodes.yaml "$@" nodes
    [ "$config" != /etc/kubernetes/admin.conf ] || ask kubeadm-config.yaml "$@" -n kube-system configmap kubeadm-config
    rm -rf "$cache"
}
etcd_flag() {
    variable=$(printf %s "$1" | tr 'a-z-' 'A-Z_')
    pick "$etcd" "s/^([^#]*(--| |ETCD_))?($1|$variable)(=|:? +)[\"']?([^\"', \\\\]+).*/\\5/p" | head -n 1
}
members() {
    [ -n "$etcd" ] && runs etcd || return 0
    url=$(etcd_flag advertise-client-urls)
    authority=$(etcd_flag trusted-ca-file) client=$(etcd_flag cert-file) key=$(etcd_flag key-file)
    own=@{authority%/*}/healthcheck-client
    [ ! -f "$root$own.key" ] || client=$own.crt key=$own.key
    set -- etcdctl @{url:+--endpoints="$url"} @{authority:+--cacert="$authority"} \
        @{client:+--cert="$client"} @{key:+--key="$key"} member list
    pod=
    [ -z "$etcd_pod" ] || pod=$(timeout 10 crictl ps --quiet --name '^etcd$' 2>/dev/null | head -n 1)
    if [ -n "$pod" ]; then ask members.txt crictl exec "$pod" "$@"; else ask members.txt env ETCDCTL_API=3 "$@"; fi
}
# Only the lines of /etc/hosts whose names the other files use.
names() {
    text=$(sed -E 's/#.*//; /^[[:space:]]*(127\.|::1|f[ef]0|$)/d' "$root/etc/hosts" 2>/dev/null | while read -r line; do
        for name in $(printf '%s\n' "$line" | tr -s ' \t' '\n' | sed 1d); do
            case $all in (*"$name"*) printf '%s\n' "$line"; break ;; esac
        done
    done)
    [ -z "$text" ] || send /etc/hosts "127.0.0.1 localhost$nl$text"
}`;

const main = String.raw`main() {
    set -f
    tab=$(printf '\t') nl='
'
    IFS=$nl root=@{QUORATE_ROOT:-} notes= sent=$nl all= programs= haproxy= nginx= etcd= etcd_pod= device= installer= notifiers=
    export LC_ALL=C PATH="$PATH:/usr/local/bin:/usr/sbin:/sbin:/opt/kube/bin:/var/lib/rancher/rke2/bin"
    unset http_proxy https_proxy all_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY
    unset ETCDCTL_ENDPOINTS ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
    processes=$(set +f; cat "$root"/proc/[0-9]*/comm 2>/dev/null | sed -E 's/^\.?k3s.*/k3s/; s/^openresty$/nginx/')
    printf 'name %s\n' "$(cat "$root/proc/sys/kernel/hostname")"
    static_pods
    units
    kubelet_server
    rancher
    load_balancers
    for program in haproxy nginx keepalived kube-vip k3s etcd kube-apiserver kube-controller-manager kube-scheduler; do
        runs "$(printf %.15s "$program")" && ! has "$notes" "^runs $program\$" || continue
        case $program:$installer in
            haproxy:* | keepalived:* | etcd: | kube-apiserver:) note "unfound $program" ;;
            *) note "process $program" ;;
        esac
    done
    kubernetes
    members
    names
    case $programs in
        *" kube-apiserver "* | *" etcd "* | '') ;;
        *)
            # The files of a load balancer often lack its address. A VIP is not its own.
            : "@{device:=$(ip route show default 2>/dev/null | sed -nE '1s/.* dev ([^ ]+).*/\1/p')}"
            for address in $(ip -o address show dev "$device" primary scope global 2>/dev/null | awk '{ sub("/.*", "", $4); print $4 }'); do
                has "$all" "^[[:space:]]*$address([/[:space:]]|\$)" || { note "address $address"; break; }
            done
            ;;
    esac
    printf %s "$notes" | sort -u | sed 's/^/note /'
    echo end
}
main </dev/null`;

/**
 * The script that collects a host's configs. It needs `$salt`. It prints `name NAME`, then `file
 * PATH` and the indented lines of each file, then `note …` lines, then `end`. `QUORATE_ROOT` makes
 * it read a folder instead of `/`.
 */
export const collectOnHost = `${[withoutSecrets, readFiles, readPrograms, askCluster, main]
  .join('\n')
  .replaceAll('@{', '${')}\n`;
