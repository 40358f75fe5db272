#!/bin/sh
# Step 0 of setup.sh: asks the hosts what they are, and stops unless it is safe to go on.
# A line of $facts has hosts and what is true of them. ask-host.sh finds most facts. They last one run.

facts='' design_facts='' through='' partner='' vips='' recorded=private/installed-settings
export cluster vips through partner due one

# learn HOSTS FACT...: a minus before a fact takes it back.
learn() {
    [ -z "$1" ] || facts="$facts$*
"
}
in_design() { learn "$@"; design_facts=$facts; }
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
# Leaves the hosts in $hosts, where the texts read them.
any() { hosts=$(pick "$@") && [ -n "$hosts" ]; }
# values NAME HOSTS: the different values of facts such as NAME=VALUE.
values() {
    say "$facts" | awk -v name="$1=" -v hosts=",$2," 'index(hosts, "," $1 ",") || index("," $1 ",", hosts) {
        for (f = 2; f <= NF; f++) if (index($f, name) == 1 && !seen[$f]++) print substr($f, length(name) + 1) }'
}
choose_through() {
    through=$(pick ours serves "$@")
    [ -n "$through" ] || through=$(pick "$@")
    through=${through%%,*}
}

ask_hosts() {
    facts=$design_facts log=$logs/hosts.log
    ./on --each --together --input "$(pick)" "cluster=$cluster" "masters=$masters" "port=$port" "release=$release" "vips=$vips" \
        'export cluster masters port release vips; sh -s' <runner/ask-host.sh >"$log" 2>&1 || :
    learn "$(sed -n 's/^\([^ ]*\): \(answered.*\) end$/\1 \2/p' "$log")"
    # install.sh marks a host only with the name, which counts only next to the design on a master.
    any ours recorded kube || learn "$(pick name-only)" -ours older
    learn "$(pick '!ours' 'data|member|keys|occupied')" foreign
    learn "$(pick '!ours' balancer 'other-mark|name-only')" foreign
    any 'vip|data' || learn "$(pick)" no-vip-yet
    partner=$(pick ours password) && partner=${partner%%,*}
    choose_through master
}
# Nothing is decided while a host is silent: it could hold the only copy of a cluster.
ask_all_hosts() {
    ask_hosts
    if any ours busy; then
        tell busy | indent
        must "./on --together $hosts 'flock -w 900 /run/kubeadm-init.lock true && flock -w 900 /run/kubeadm-join.lock true'"
        ask_hosts
        ! any ours busy || stop 1 busy goOn
    fi
    if any '!answered'; then
        silent=$hosts
        show_hosts "$silent" >&2 || :
        tell silent >&2
        if any ours serves recorded; then fetch_design "$hosts"; value=$(say "$silent" | tr , ' '); tell silentForGood >&2; fi
        stop 1 goOn
    fi
    any misnamed || return 0
    for host in $(say "$hosts" | tr , ' '); do value=$(values name "$host"); tell misnamed >&2; done
    stop 1 unchanged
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
refuse_foreign() {
    any foreign || return 0
    show_foreign >&2
    ! any foreign older || stop 1 foreign howToAdopt
    stop 1 foreign
}
require_one_cluster() {
    any ours node || return 0
    [ "$(values authority "$hosts" | wc -l)" -gt 1 ] || return 0
    for value in $(values authority "$hosts"); do say "    $(pick "authority=$value")" >&2; done
    stop 1 twoClusters unchanged
}

fetch_design() {
    must "./on ${1%%,*} 'cat /etc/quorate/topology.json' >private/installed.topology.json"
    file=$(quoted "${folder}private/installed.topology.json")
    plan="quorate plan $file $(quoted "${folder}topology.json") -o change"
}
# Sets $differences, and learns which hosts are new. Only masters and workers may be.
compare_design() {
    differences=''
    if any ours data; then witnesses=$(pick master ours recorded kube); else witnesses=$(pick master ours recorded); fi
    [ -n "$witnesses" ] || return 0
    must "./on $witnesses 'cat /etc/quorate/settings' >$recorded"
    compared=$(awk -v network="$(any network && echo yes)" '
        /^#/ || NF == 0 || ($2 == "cluster.podNetwork" && !network) { next }
        NR == FNR { old[$0]; if ($1 == "host") known[$2]; next }
        $1 == "host" { stays[$2, $3] }
        $0 in old { delete old[$0]; next }
        $1 == "host" && $4 == "node" && !($2 in known) { added[$2]; print "new", $2; next }
        $1 == "link" && ($2 in added || $3 in added) { next }
        { print "differs", $1, $2 }
        END { for (line in old) {
            split(line, word, " "); print "differs", word[1], word[2]
            if (word[1] == "host" && !((word[2], word[3]) in stays)) print "differs removed", word[2]
        } }' "$recorded" checks/settings.txt)
    learn "$(say "$compared" | sed -n 's/^new //p' | paste -sd, -)" new
    differences=$(say "$compared" | sed -n 's/^differs //p' | sort -u)
}
show_differences() {
    tell differs
    say "$differences" | cut -d' ' -f2 | sort -u | head -n 20 | indent
} >&2
require_same_design() {
    compare_design
    if ! any data; then
        # A running member does not read new files.
        if any member && say "$differences" | grep -q '^etcd '; then show_differences; stop 2 etcdDiffers; fi
        return
    fi
    [ -n "$differences" ] || return 0
    show_differences
    fetch_design "$witnesses"
    hosts=$(say "$differences" | sed -n 's/^removed //p' | paste -sd, -)
    [ -z "$hosts" ] || tell lacksHosts >&2
    stop 2 needsPlan changedByHand
}
# The record is only a note. These two are asked of the masters themselves.
require_same_control_plane() {
    if any master other-version; then value=$(values version "$hosts" | paste -sd, -); stop 2 otherVersion; fi
    if any master node "!endpoint=$endpoint"; then stop 2 otherEndpoint; fi
}
require_working_cluster() {
    if ! any master serves; then
        if any failed-init && ! any node; then stop 1 failedInit; fi
        any data
        stop 1 noQuorum restore
    fi
    ! any damaged || { value=$(values holds "$hosts" | head -n 1); stop 1 damaged; }
}
require_no_plan() {
    read_progress "$(pick master node)" || stop 1 noProgress
    case $(last_change) in '' | *' end') ;; *) stop 2 planUnderWay changedByHand ;; esac
}
show_hosts_to_do() {
    ! any joined || tell isJoined
    ! any ours '!master|worker' || tell isOurs
    ! any ours 'master|worker' '!joined' || tell isUnfinished
    if any data; then
        ! any '!ours' '!master|worker' || tell isBare
        ! any '!ours' new || tell isNew
        ! any '!ours' '!new' 'master|worker' || tell isBack
    else
        ! any '!ours' || tell isBare
        tell founds
    fi
}
sort_hosts() {
    ask_all_hosts
    refuse_foreign
    require_one_cluster
    if any data; then require_working_cluster; require_no_plan; fi
    require_same_design
    if any data; then
        [ -n "$witnesses" ] || stop 2 noRecord howToAdopt
        require_same_control_plane
        # A host that a plan gave up as lost looks joined, but the cluster has deleted its node.
        ! any new joined '!name-only' || stop 1 returned
        # Its files would start a new etcd cluster.
        ! any etcd '!member' || stop 1 lostMember
    fi
    show_hosts_to_do | indent
}

mark_hosts() {
    any '!marked' || return 0
    unmarked=$hosts
    ! any other-mark || must "./on --together $hosts 'rm -rf /etc/quorate'"
    say "$masters" >private/mark
    keep_on "$unmarked" private/mark masters
    say "$cluster" >private/mark
    keep_on "$unmarked" private/mark cluster
    learn "$unmarked" ours marked
}
record_design() {
    # As the masters get them, without empty lines at the end.
    say "$(cat topology.json)" >private/design
    behind=$(pick master "!record=$(cat checks/settings.txt private/design | cksum | cut -d' ' -f1)")
    keep_on "$behind" private/design topology.json
    keep_on "$behind" checks/settings.txt settings
}
