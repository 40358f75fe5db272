#!/bin/sh
# How setup.sh and change.sh verify, before they change anything, that each host is the one in the design.
#
# A line of $facts has hosts and what is true of them during this run. Most facts come from ask-host.sh:
#   answered     The host has responded.
#   misnamed     Its hostname is not the one in the design.
#   renamed      It has joined under another name than the design or the host has now.
#   ours         It has the mark of this cluster in /etc/quorate.
#   name-only    Its mark has the name of this cluster, but lists no masters.
#   other-mark   It has the mark of another cluster.
#   foreign      It is not ours, but has data or keys, or uses a port that its role needs (port=NUMBER).
#   member       It has the data directory of etcd.
#   data         It has files of a node, or its etcd has objects.
#   node         kubeadm has succeeded there.
#   runs=TAG     The manifest of its API server has this version, or “unknown”.

facts=''

# learn HOSTS FACT...: a minus before a fact takes it back.
learn() {
    [ -z "$1" ] || facts="$facts$*
"
}
# pick CONDITION...: the hosts for which all hold, with commas. A condition is a, a|b, !a or =HOST.
pick() {
    say "$facts" | awk -v conditions="$*" '
        { for (n = split($1, names, ","); at++ < n;) {
            name = names[at]
            if (!has[name, "=" name]++) all[++count] = name
            for (f = 2; f <= NF; f++) {
                if ($f ~ /^-/) has[name, substr($f, 2)] = 0; else has[name, $f] = 1
                if ($f ~ /^listens=/ && has[name, "port=" substr($f, 9)]) has[name, "occupied"] = 1
            }
        } at = 0 }
        END { n = split(conditions, each, " ")
            for (at = 1; at <= count; at++) {
                for (c = 1; c <= n; c++) {
                    condition = each[c]; negated = sub(/^!/, "", condition); holds = 0
                    for (f = split(condition, choices, "|"); f > 0; f--) if (has[all[at], choices[f]]) holds = 1
                    if (holds == negated) break
                }
                if (c > n) printf "%s%s", found++ ? "," : "", all[at]
            } }'
}
# any CONDITION...: whether pick finds a host. Sets $hosts to those hosts, so that a text can name them.
any() { hosts=$(pick "$@") && [ -n "$hosts" ]; }
# values NAME HOSTS: the different values of facts such as NAME=VALUE.
values() {
    say "$facts" | awk -v name="$1=" -v hosts=",$2," 'index(hosts, "," $1 ",") || index("," $1 ",", hosts) {
        for (f = 2; f <= NF; f++) if (index($f, name) == 1 && !seen[$f]++) print substr($f, length(name) + 1) }'
}

# ask HOSTS: learns what they are, and changes nothing on them.
ask() {
    log=$logs/hosts.log
    ./on --each --together --input "$1" "cluster=$cluster" "masters=$masters" "port=$port" "release=$release" "vips=$vips" \
        'export cluster masters port release vips; sh -s' <runner/ask-host.sh >"$log" 2>&1 || :
    learn "$(sed -n 's/^\([^ ]*\): \(answered.*\) end$/\1 \2/p' "$log")"
}

# The arguments of the following functions are conditions of pick, which select the hosts to verify.
# shellcheck disable=SC2120
require_answers() {
    any '!answered' "$@" || return 0
    silent=$hosts
    show_hosts "$silent"
    { tell silent; advise_on_silence; } >&2
    stop 1 correctOrFix
}
require_right_names() {
    if any renamed 'ours|older'; then
        for host in $(say "$hosts" | tr , ' '); do value=$(values joined-as "$host"); tell joinedAs >&2; done
        stop 1 cannotRename
    fi
    any misnamed || return 0
    for host in $(say "$hosts" | tr , ' '); do
        address=$(values address "$host") value=$(values name "$host") expected=$(values expected "$host")
        tell misnamed >&2
    done
    stop 1 correctOrFix
}
require_one_cluster() {
    any node "$@" && [ "$(values authority "$hosts" | wc -l)" -gt 1 ] || return 0
    for value in $(values authority "$hosts"); do say "    $(pick "authority=$value" "$@")" >&2; done
    stop 1 twoClusters correctOrFix
}
# shellcheck disable=SC2120
find_foreign() {
    learn "$(pick '!ours' 'data|member|keys|occupied' "$@")" foreign
    learn "$(pick '!ours' balancer 'other-mark|name-only' "$@")" foreign
}
show_foreign() {
    for host in $(pick foreign | tr , ' '); do
        value=$(values holds "$host" | head -n 1)
        if any "=$host" 'other-mark|name-only'; then
            tell foreignMark
        elif [ -n "$value" ]; then
            tell foreignData
        else
            value=$({ values port "$host"; values listens "$host"; } | sort -n | uniq -d | paste -sd, -)
            tell foreignPort
        fi
    done | indent
}
# Sets $running to the versions of the API servers, and fails unless each is among $versions.
# An entry without a patch number stands for an upgrade to the newest patch.
version_matches() {
    running=$(values runs "$(pick "$@")")
    [ -n "$running" ] || return 1
    for value in $running; do
        case " $versions " in *" $value "* | *" ${value%.*} "*) ;; *) return 1 ;; esac
    done
}
# kubeadm installs whichever version its configuration has, even an older one.
require_same_version() {
    ! version_matches "$@" || return 0
    if [ -z "$running" ] || any runs=unknown "$@"; then stop 1 noVersion goOn; fi
    for value in $running; do hosts=$(pick "runs=$value" "$@"); tell runsVersion >&2; done
    expected=${versions%% *}
    [ "$value" = "$running" ] || stop 2 mixedVersions
    value=${value#v}
    stop 2 otherVersion updateVersion
}
