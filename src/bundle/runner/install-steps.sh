#!/bin/sh
# How setup.sh goes through its steps. The settings of a step:
#   takes, gives  the hosts that it is for, and the fact that they have after it
#   keeps         if any host has this fact, the step only checks
#   kind          founding (only before the cluster exists), founder, master, or after-join
# Before the cluster exists, a step plays its part “run”. After that, a step that gives a fact plays
# “mend” instead, and only on the hosts that lack the fact.

usage=usageOfSetup actions='--check --undo --reset --adopt' prepared=no add_goaway=''

hosts_of_step() { pick "$takes"; }
# An item with a condition is for the hosts $due, of which $one is the first.
is_due() {
    [ -n "$1" ] || return 0
    due=$(pick "$1") && one=${due%%,*}
    [ -n "$due" ]
}
# Shows the warnings of checks/hosts.sh, and keeps them for the end.
item_is_done() {
    [ "$number" = 0 ] || return 0
    warnings=$(grep '^[^ ]*: warning: ' "$log") || return 0
    say "$warnings" | indent
    reminders=$([ -z "$reminders" ] || say "$reminders"; say "$warnings" | sed 's/^/  - /')
}
procedure() { play "$1" patiently procedures || fail; }
name_design() { design_name=$1; }
# Shows the design and the API before the question, because most clusters have the name “kubernetes”.
confirm_cluster() {
    value=$endpoint${api_name:+${api_addresses:+ ($api_addresses)}}
    tell whichCluster
    ask_name
    announce_run
}
# Notes on the first master which copy of the bundle changes the cluster. A killed script leaves its note
# behind, so the note of another copy leads to a question, and that of this copy is ignored.
announce_run() {
    noted_on=$(pick master '!foreign') && noted_on=${noted_on%%,*}
    [ -n "$noted_on" ] || return 0
    export this_copy
    this_copy=$(uname -n):$PWD run_note=/run/quorate/setup
    must "./on $noted_on \"copy=\$this_copy\" 'mkdir -p ${run_note%/*} && { (set -C; printf \"%s\\n\" \"\$copy\" >$run_note) 2>/dev/null; cat $run_note; }' >private/noted-copy"
    other=$(tail -n 1 private/noted-copy)
    if [ "$other" != "$this_copy" ]; then
        tell otherCopy
        ask_yes
        must "./on $noted_on 'rm -f $run_note'"
        announce_run
    fi
    trap 'rm -f private/running; ./on "$noted_on" "rm -f $run_note" </dev/null >/dev/null 2>&1 || :' EXIT
}

# The needs of a bare host. Its test of the disk would disturb a member that runs.
check_bare_hosts() {
    if cluster_has_data; then ON_ONLY=$(pick '!node|member' '!balancer'); else ON_ONLY=$(pick '!member'); fi
    [ -n "$ON_ONLY" ] || return 0
    export ON_ONLY
    [ "$action" = check ] || play run || fail
    play check || fail
    hosts=$ON_ONLY
    tell ready | indent
    unset ON_ONLY
}
# The first change of a run. Firewalls and load balancers must list new nodes before these join.
prepare() {
    [ "$prepared" = no ] || return 0
    prepared=yes
    announce_run
    if cluster_has_data && any new; then
        ! any master node '!serves' || stop 1 sickMaster
        if any new master; then
            learn "$(pick '!new' 'node|member|balancer')" outdated
        else
            learn "$(pick '!new' node)" outdated
        fi
        any outdated
        tell updates | indent
        procedure fits
        if ! play unedited once procedures; then
            indent <"$log"
            tell edited
            ask_yes
        fi
        if any new master; then procedure snapshot; fi
        procedure grow
    fi
    mark_hosts
    record_design
}
# give PART [GUARD]: a note on the hosts outlives an interruption, after which the check alone could pass.
give() {
    batch=$(pick due) note=/etc/quorate/unfinished-$gives
    if [ "$gives" = joined ]; then
        must "./on --together $batch '{ [ -e /etc/kubernetes/kubelet.conf ] || rm -f /var/log/kubeadm-init.log /var/log/kubeadm-join.log; } && : >/etc/quorate/untested && : >$note'"
    else
        must "./on --together $batch ': >$note'"
    fi
    play "$1" || fail "${2:-}"
    must "./on --together $batch 'rm -f $note'"
    learn "$batch" -due "$gives"
    [ "$gives" != joined ] || learn "$batch" data node untested
}
# The only way to kubeadm init. Earlier steps can take long, so all hosts are asked again.
found_cluster() {
    ask_all_hosts
    refuse_foreign
    if cluster_has_data; then stop 1 appeared goOn; fi
    learn "$(pick "$takes")" due
    give run ask_about_init
}
# Only the host can tell whether the step needs a rollback, because kubeadm outlives a broken connection.
ask_about_init() {
    ask_hosts
    kubeadm_is_running || refuse_failed_init
}
# etcd takes no new member while it misses one, so all lost masters leave before the first joins.
remove_lost_masters() {
    joining=$number lost_steps=''
    for candidate in $numbers; do
        select_step "$candidate"
        case $kind in founder | master) any "$takes" '!node' '!cleared' || continue ;; *) continue ;; esac
        play known || fail
        if grep -qx known "$log" || any "$takes" half; then
            lost_steps="$lost_steps $number"
            learn "$(pick "$takes")" lost
        fi
    done
    select_step "$joining"
    learn "$(pick master)" cleared
    [ -n "$lost_steps" ] || return 0
    any lost
    tell lost | indent
    ask_yes
    procedure snapshot
    for candidate in $lost_steps; do
        select_step "$candidate"
        play leave || fail
    done
    select_step "$joining"
}
mend() {
    case $kind in
        founder | master) ! any "$takes" '!node' || remove_lost_masters ;;
        *) if [ "$gives" = joined ] && any "$takes" half; then tell halfWorker | indent; ask_yes; fi ;;
    esac
    # A hundred at a time, because tokens expire.
    while any "$takes" "!$gives"; do
        learn "$(say "$hosts" | cut -d, -f1-100)" due
        give mend
    done
}
is_done() {
    if [ -n "$gives" ] && any "$takes" "!$gives"; then return 1; fi
    [ "$exists" = yes ] || play current once || return 1
    play check once && [ "$played" != 0 ]
}
take_step() {
    tell step
    if cluster_has_data; then exists=yes; else exists=no; fi
    [ "$exists" = yes ] || [ "$number" -le "$founder" ] || stop 1 noCluster
    prepare
    if [ "$kind $exists" = 'founding yes' ]; then
        play mend || fail
        [ "$played" != 0 ] || tell clusterExists | indent
        return
    fi
    if [ "$kind" = after-join ] && ! any untested; then tell nobodyJoined | indent; return; fi
    if is_done; then tell doneAlready | indent; return; fi
    if [ -n "$keeps" ] && any "$keeps"; then
        tell onlyChecks | indent
    elif [ -z "$gives" ]; then
        play run || fail
    elif [ "$exists" = yes ]; then
        mend
    elif [ "$kind" = founder ]; then
        found_cluster
    else
        learn "$(pick "$takes")" due
        give run
    fi
    play check || fail
}
# The last line must work on this machine, which may not know the name of the API yet.
show_access() {
    options='' resolved=''
    if [ -n "$api_name" ]; then
        resolved=$(getent ahosts "$api_name" 2>/dev/null || dscacheutil -q host -a name "$api_name" 2>/dev/null) || :
        for value in $api_addresses; do say "$resolved" | grep -qwF "$value" || resolved=''; done
        if [ -z "$resolved" ]; then
            if [ -n "$api_addresses" ]; then tell addRecord; else tell addName; fi
            for value in $api_addresses; do
                case $value in *:*) say "    $api_name. IN AAAA $value" ;; *) say "    $api_name. IN A $value" ;; esac
            done
            options=" --server $(quoted "$api_url") --tls-server-name $api_name"
        fi
    fi
    tell use
    say "    kubectl --kubeconfig $(quoted "${folder}kubeconfig")$options get nodes"
}

do_run() {
    resume=$again${from:+ --from $from}${to:+ --to $to}
    select_step 0
    tell step
    sort_hosts
    grown=''
    if cluster_has_data; then grown=$(pick master '!joined'); fi
    if is_chosen 0; then check_bare_hosts; end_step; fi
    for current in ${numbers#0}; do
        is_chosen "$current" || continue
        select_step "$current"
        take_step
        end_step
    done
    stop_at_to
    finish
    [ "${from:-0}" = 0 ] || tell notChecked
    [ -z "$grown" ] || [ "$has_outside" = no ] || tell addOutside
    # A master that was alone lacks this flag. A restart is for the operator to decide.
    if [ -n "$add_goaway" ] && any master no-goaway; then
        host=${hosts%%,*} on=$(quoted "${folder:-./}on") value=$(quoted "$add_goaway")
        tell noGoaway
    fi
    show_access
}
do_check() {
    if [ "$chosen" = 0 ]; then
        select_step 0
        tell step
        sort_hosts
        check_bare_hosts
        tell passes
    else
        ask_hosts
        refuse_foreign
        check_step
    fi
}
do_undo() {
    ask_all_hosts
    refuse_foreign
    require_one_cluster ours
    any ours || stop 1 nothingMarked
    # After a failed kubeadm init, the design is often corrected first.
    if any node; then require_same_design; fi
    select_step "$chosen"
    tell step
    way=undo
    if [ "$kind" = founding ] || [ "$keeps" = data ]; then
        if cluster_has_data; then stop 1 undoInUse; fi
    elif [ "$kind" = founder ] || [ "$kind" = master ]; then
        if any master serves "!$takes"; then
            ! any master node '!serves' "!$takes" || stop 1 sickMaster
            choose_through master "!$takes"
            way=leave
        elif [ "$kind" = master ] || any kube "!$takes"; then
            stop 1 undoLastMaster
        else
            tell undoDestroys
        fi
    elif [ "$gives" = balancer ] && cluster_has_data; then
        tell undoStopsApi
    fi
    list_undo "$way"
    confirm_cluster
    if [ "$way" = leave ]; then
        procedure snapshot
        play drain || fail
    fi
    play "$way" || fail
    tell undone
}
do_reset() {
    ask_all_hosts
    require_one_cluster ours
    show_foreign
    any ours || { tell nothingMarked; return; }
    compare_design
    # A host that this design lacks would go on with the old cluster.
    if any ours data && say "$differences" | grep -q '^removed '; then
        show_differences
        fetch_design "$witnesses"
        stop 2 resetOther
    fi
    doomed=$(pick ours)
    tell resetList
    {
        ! any ours member || tell resetEtcd
        ! any ours 'master|worker' || tell resetNodes
        ! any ours load-balancer || tell resetBalancers
        any ours && tell resetFiles
    } | indent
    tell resetKeeps
    confirm_cluster
    must "./on --each --together --input $doomed \"cluster=\$cluster\" \"vips=\$vips\" 'export cluster vips; sh -s' <runner/reset-host.sh"
    unchanged=$(sed -n 's/broken markers in //p' "$log")
    [ -z "$unchanged" ] || { tell resetNames; say "$unchanged" | indent; }
    # The marks go last, so that an interrupted reset can be repeated.
    must "./on --together $doomed 'rm -rf /etc/quorate'"
    rm -f kubeconfig "$logs"/*.shown
    tell resetDone
}
do_adopt() {
    ask_all_hosts
    learn "$(pick older)" ours -foreign
    refuse_foreign
    require_one_cluster ours
    any ours || stop 1 nothingToAdopt
    if cluster_has_data; then
        require_working_cluster
        require_same_control_plane
        if any 'master|worker' '!node' || any '!ours'; then stop 2 adoptIncomplete; fi
        choose_through master
        procedure fits
    fi
    any ours
    tell adoptList
    confirm_cluster
    mark_hosts
    record_design
    if read_progress "$(pick master)"; then
        say 'adopted 2 end' >>private/progress
        keep_on "$(pick master)" private/progress progress
    fi
    tell adopted
}
