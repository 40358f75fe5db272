#!/bin/sh
# What the install.sh of a plan needs besides install-functions.sh. The folder $saved is its record: the
# files and the states of the services before the step. The parts in $kept are not Quorate's to change.
kept='' waits=no
read_plan_options() {
    mode=${1:---install} order=${saved%/*}/order
    case $mode in
        --save-remarks) save_remarks; exit ;;
        --check-unused | --edits | --undo-edits | --undo) ;;
        --drop) read_options "$@"; if [ "$dry_run" = yes ]; then mode=--dry-run; else mode=--install; fi ;;
        *) read_options "$@" ;;
    esac
}
is_kept() { case " $kept " in *" $1 "*) ;; *) return 1 ;; esac; }
is_running() { systemctl is-active --quiet "$1" 2>/dev/null; }
is_enabled() { systemctl is-enabled --quiet "$1" 2>/dev/null; }
is_recording() { [ "$mode" = --install ] || [ "$mode" = --edits ]; }
is_newest() { [ "$(tail -n 1 "$order" 2>/dev/null)" = "$saved" ]; }
# new PATH: as in install-functions.sh, but a file that this step does not install is checked in place.
new() {
    if [ "$dry_run" = yes ]; then given "$1"; return; fi
    case " $staged " in *" $1 "*) echo "$1.new" ;; *) echo "$1" ;; esac
}

# check_unused CONFIG [KIND]: a host that has the record of this step has passed, or was confirmed.
check_unused() {
    case $mode in --undo* | --check) return 0 ;; esac
    is_newest || find_losses "$1" ".$1" "${2:-}" >&2
}
stop_if_in_use() {
    stop_at_losses
    [ "$mode" != --check-unused ] || exit 0
}
# A second attempt keeps the record of the first one.
open_record() {
    if is_newest; then return; fi
    case $mode in
        --undo*)
            ! grep -qsxF "$saved" "$order" || die "a later step has changed this host: roll that back first"
            say "this step has not changed this host"
            exit 0
            ;;
        --dry-run | --check) return 0 ;;
    esac
    rm -rf "$saved"
    mkdir -p "$saved"
    chmod 700 "${saved%/*}"
    touch "$saved/paths" "$saved/services" "$saved/backups"
    leave_order
    echo "$saved" >>"$order"
}
leave_order() {
    grep -svxF "$saved" "$order" >"$order.new" || :
    mv "$order.new" "$order"
}
save_files() {
    is_recording || return 0
    for path; do
        if grep -qxF "$path" "$saved/paths"; then continue; fi
        if [ -e "$path" ]; then
            mkdir -p "$saved${path%/*}"
            cp -p "$path" "$saved$path"
        fi
        printf '%s\n' "$path".bak-* "/var/backups/quorate/${path##*/}".bak-* >>"$saved/backups"
        echo "$path" >>"$saved/paths"
    done
}
save_service() {
    if ! is_recording || grep -q "^$1 " "$saved/services"; then return 0; fi
    echo "$1 $(is_running "$1" && echo running || echo stopped) $(is_enabled "$1" && echo enabled || echo disabled)" >>"$saved/services"
}
# The record has the old files, so the copies that install.sh has made go. Earlier copies stay,
# and are known by their names, because install.sh moves those of firewall rules.
drop_backups() {
    while read -r path; do
        for copy in "$path".bak-?????????????? "/var/backups/quorate/${path##*/}".bak-??????????????; do
            [ ! -e "$copy" ] || grep -qF "/${copy##*/}" "$saved/backups" || rm "$copy"
        done
    done <"$saved/paths"
}
close_record() { if [ "$dry_run" = no ]; then drop_backups; : >"$saved/done"; fi; }

# keep_unless_exported PART FILE: FILE must have the header of Quorate, or be the mark of the cluster.
# A file NAME.peers must say that all other hosts run the part.
keep_unless_exported() {
    case $2 in *.peers)
        if grep -qsx running "$2" && ! grep -qx stopped "$2"; then return; fi
        kept="$kept $1"
        say "left alone, because other hosts do not run it: $1"
        return
        ;;
    esac
    if grep -qs '^# Made by Quorate' "$2"; then return; fi
    case $2 in */quorate/cluster) [ ! -s "$2" ] || return 0 ;; esac
    kept="$kept $1"
    say "left alone, because Quorate has not set it up here: $1"
}

# config_of PROGRAM: its settings, with those in the usual further files.
config_of() {
    case $1 in
        haproxy) cat /etc/haproxy/haproxy.cfg /etc/haproxy/conf.d/*.cfg ;;
        nginx) nginx -T ;;
        keepalived) cat /etc/keepalived/keepalived.conf /etc/keepalived/*/*.conf ;;
    esac 2>/dev/null | sed 's/[#!].*//'
}
accepts_config() {
    case $1 in
        haproxy)
            set --
            [ ! -d /etc/haproxy/conf.d ] || set -- -f /etc/haproxy/conf.d
            haproxy -c -f /etc/haproxy/haproxy.cfg "$@"
            ;;
        nginx) nginx -t ;;
        keepalived) adds_no_remarks ;;
    esac
}
# Prints nothing if the config passes. The lines have no numbers, because an edit moves them.
keepalived_remarks() {
    said=$(test_keepalived /etc/keepalived/keepalived.conf 2>&1) ||
        echo "${said:-keepalived -t has failed}" | sed 's/Line [0-9][0-9]*/Line …/'
}
# A second attempt keeps the record, because the config may have a wrong edit by then.
save_remarks() {
    if [ -e "$remarks" ] || [ ! -e /etc/keepalived/keepalived.conf ] || ! command -v keepalived >/dev/null; then return; fi
    mkdir -p "${remarks%/*}"
    chmod 700 "${remarks%/*}"
    keepalived_remarks >"$remarks"
}
# Many working configs fail the test, with the same status as a broken one.
adds_no_remarks() {
    all=$(keepalived_remarks)
    added=$(echo "$all" | awk -v record="$remarks" 'BEGIN { while ((getline line <record) > 0) old[line]++ } old[$0]-- <= 0')
    [ -n "$added" ] || return 0
    if [ -e "$remarks" ]; then echo "keepalived -t has new remarks since step 1:"; else echo "keepalived -t has these remarks, and no record says which are old:"; fi
    echo "$added"
    if is_newest && [ "$dry_run" = no ]; then
        echo "$all" >"$remarks.shown"
        echo "correct the config, or accept remarks that you know to be harmless, on $host: mv $remarks.shown $remarks"
    fi
    return 1
}
names_script() { config_of keepalived | grep -qF "$1"; }
is_script_kept() { is_kept keepalived && ! { names_script "$1" && grep -qs '^# Made by Quorate' "$1"; }; }
# provide_script PATH: without its script, an edited config gives up the VIP at the next reload.
provide_script() {
    if ! is_recording || [ -e "$1" ] || ! names_script "$1"; then return 0; fi
    save_files "$1"
    install -m 0755 -o root -g root ".$1" "$1"
}
# has_edit PROGRAM ADDED REMOVED: fails, and says why, unless the config has only the first addresses.
has_edit() (
    set -f
    [ -n "$2$3" ] || die "this script cannot check this edit"
    is_running "$1" || die "$1 does not run as a service here, so reload it yourself"
    accepts_config "$1" || die "$1 does not accept its config"
    text=$(config_of "$1")
    for word in $2; do
        line=$(echo "$text" | grep -wF -e "$word") || die "the config of $1 lacks $word"
        # Without a check, HAProxy would send clients to a master that does not run yet.
        if echo "$text" | grep -q "^[[:blank:]]*server .*:${word##*:}[[:blank:]].*check"; then
            case $line in *server*check*) ;; *server*) die "$word lacks the option check, which the other servers have" ;; esac
        fi
    done
    for word in $3; do
        ! echo "$text" | grep -qwF -e "$word" || die "the config of $1 still has $word"
    done
)
# can_load PROGRAM: the checks that a confirmation does not replace.
can_load() (
    # The program may run in a container.
    ! command -v "$1" >/dev/null || accepts_config "$1" || die "$1 does not accept its config"
    case $mode$lines in --undo*) ;; *' default-server '*)
        # haproxy -c accepts this order, but the servers do not get the options.
        config_of "$1" | awk '
            $1 ~ /^(backend|listen|frontend|defaults)$/ { if (late) exit; seen = 0 }
            $1 == "server" { seen = 1; late = 0 }
            $1 == "default-server" && seen { late = 1 }
            END { exit late }' || die "default-server has no effect: move it above the server lines"
        ;;
    esac
)
# The config in Debian's package of HAProxy serves nothing. conf.d may serve any port but the API's.
is_unused_haproxy_cfg() {
    ! sed 's/#.*//' "$1" | grep -qw bind && ! config_of haproxy | grep -w bind | grep -qw "$balancer_port"
}
# keep_handwritten PROGRAM CONFIG new|running ADDED REMOVED: reads the lines of the edit. $is_own says
# whether the config is still Quorate's.
keep_handwritten() {
    lines=$(cat)
    if is_newest || [ "$mode" = --check ]; then
        # The first attempt decides, because the step or the operator has changed the file since.
        if grep -qsxF "$2" "$saved/paths"; then return; fi
        [ ! -e "$saved/$1.by-hand" ] || is_own=no
    fi
    if [ "$3" = new ]; then
        if [ ! -e "$2" ] || { [ "$1" = haproxy ] && is_unused_haproxy_cfg "$2"; }; then is_own=yes; fi
    fi
    if [ "$is_own" = yes ]; then
        if is_recording; then rm -f "$saved/$1.by-hand"; fi
        return
    fi
    kept="$kept $1" task='Add the lines with +, and remove those with - if you have them:'
    if is_recording && [ ! -e "$saved/$1.by-hand" ]; then config_of "$1" | cksum >"$saved/$1.by-hand"; fi
    case $mode in
        --undo*)
            note=$saved/$1.undone
            lines=$(echo "$lines" | sed -e 's/^+/-/' -e t -e 's/^-/+/')
            [ -n "$4$5" ] || task='For the rollback:' lines='take your edit back'
            if [ ! -e "$saved/$1.confirmed" ] && [ -z "$4$5" ] && config_of "$1" | cksum | cmp -s - "$saved/$1.by-hand"; then return; fi
            # A confirmed edit may not show in the addresses.
            if [ -e "$saved/$1.confirmed" ]; then set -- "$1" "$2" "$3" '' ''; else set -- "$1" "$2" "$3" "$5" "$4"; fi
            ;;
        *) note=$saved/$1.confirmed ;;
    esac
    if reason=$(if [ -e "$note" ]; then can_load "$1"; else has_edit "$1" "$4" "$5"; fi 2>&1); then return; fi
    waits=yes
    say "$2 is not as Quorate writes it, so edit it yourself. $task"
    echo "${lines:-see $PWD$2}"
    case $lines in *' default-server '*) say "default-server must stand above the server lines" ;; esac
    echo "$reason"
    [ "$3" != new ] || say "if nothing uses $2, move it away instead"
    [ "$dry_run" = yes ] || [ -e "$note" ] || say "if you have checked the edit yourself, run this on $host: touch $note"
}
# Any status counts, because the API may refuse anonymous requests.
forwards_to_api() {
    for each in 127.0.0.1 $(ip -o address show scope global | awk '{ sub("/.*", "", $4); print ($3 == "inet6" ? "[" $4 "]" : $4) }'); do
        if curl -gks -o /dev/null -m 3 "https://$each:$balancer_port/readyz"; then return; fi
    done
    return 1
}
# reload_edited PROGRAM: a wrong edit must stop the step before it reaches the next load balancer.
reload_edited() {
    if [ "$dry_run" = yes ] || [ "$1" = keepalived ] || [ ! -e "$saved/$1.confirmed" ]; then
        run systemctl reload "$1"
        return
    fi
    # A second attempt must still know that the API responded before the first.
    if forwards_to_api; then : >"$saved/forwarded"; fi
    systemctl reload "$1"
    if [ ! -e "$saved/forwarded" ]; then
        say "not checked, because it did not respond before the reload either: the API on port $balancer_port of this host"
        return
    fi
    # After a reload, servers count as up until their first check. So one answer proves nothing.
    passed=0 failed=0
    while [ "$passed" -lt 8 ]; do
        sleep 1
        if forwards_to_api; then passed=$((passed + 1)); else passed=0 failed=$((failed + 1)); fi
        [ "$failed" -lt 5 ] || die "the API no longer responds through $1 on this host: correct your edit or take it back now, and run systemctl reload $1"
    done
}
# apply_edit PROGRAM new|running
apply_edit() {
    [ "$1" != keepalived ] || wait_for_checks
    if is_running "$1"; then
        reload_edited "$1"
    elif [ "$2" = new ]; then
        run systemctl enable --now "$1"
    fi
    [ "$1" = keepalived ] || wait_for_checks
}
# keepalived holds no VIP while its checks fail.
wait_for_checks() {
    for path in $staged; do
        case $path in /etc/keepalived/*.sh) grep -q ':8404/alive' "$path" || continue ;; *) continue ;; esac
        tries=0
        until "$path"; do
            tries=$((tries + 1))
            [ "$tries" -lt 15 ] || die "the load balancer does not pass the check of keepalived, $path"
            sleep 1
        done
    done
}

unload_rules() { case $1 in *.nft) grep -s '^delete table' "$1" | nft -f - 2>/dev/null || : ;; esac; }
restore_file() {
    if [ -e "$saved$1" ]; then
        mkdir -p "${1%/*}"
        cp -p "$saved$1" "$1"
    elif [ -e "$1" ]; then
        unload_rules "$1"
        rm "$1"
    fi
}
roll_back() {
    rm -f "$saved/done"
    # keepalived stops before its load balancer, so that the VIP moves first.
    sed -n '1!G;h;$p' "$saved/services" | while read -r unit ran started; do
        # The rules outlast their unit, and a copy of the config files may have brought their files before.
        if [ "$ran $unit" = 'stopped k8s-ha-firewall.service' ] && is_running "$unit"; then
            while read -r path; do unload_rules "$path"; done <"$saved/paths"
        fi
        if [ "$ran" = stopped ]; then systemctl stop "$unit" || ! is_running "$unit" || die "$unit does not stop"; fi
        if [ "$started" = disabled ] && is_enabled "$unit"; then systemctl disable "$unit"; fi
    done
    drop_backups
    while read -r path; do restore_file "$path"; done <"$saved/paths"
    systemctl daemon-reload
    while read -r unit ran started; do
        # Members of etcd restart in their own step, one at a time.
        if [ "$ran" = stopped ] || [ "$unit" = etcd ]; then continue; fi
        if [ -e "$saved/$unit.confirmed" ] && is_running "$unit"; then reload_edited "$unit"; continue; fi
        if grep -q "/$unit.service.d/" "$saved/paths"; then systemctl restart "$unit"; else systemctl reload-or-restart "$unit"; fi
    done <"$saved/services"
    leave_order
    rm -f "$pending" "$saved/paths" "$saved"/*.confirmed
    say "rolled back"
}
exit_unless_installing() {
    [ "$mode" = --dry-run ] || [ "$waits" = no ] || exit 1
    case $mode in
        --edits | --undo-edits) exit 0 ;;
        --undo) roll_back; exit 0 ;;
        --check)
            [ -e "$saved/done" ] || die "this step has not finished on this host"
            while read -r unit ran started; do
                case $unit in haproxy | nginx) ;; *) continue ;; esac
                if is_kept "$unit"; then
                    [ "$ran" = stopped ] || is_running "$unit" || die "$unit does not run"
                else
                    curl -fsS -m 5 http://127.0.0.1:8404/alive || die "$unit does not respond"
                fi
            done <"$saved/services"
            ;;
    esac
}
