#!/bin/sh
fail() { echo "on: $*" >&2; exit 2; }
say() { printf '%s\n' "$*"; }
each=no together=no shared=no input=
while :; do
    case ${1:-} in
        --each) each=yes ;;
        --together) together=yes ;;
        --input) shared=yes ;;
        '' | -*) fail "usage: ./on [--each] [--together] [--input] HOST[,HOST...] ['COMMAND' | --send PATH | --login | --forget]" ;;
        *) break ;;
    esac
    shift
done
list=$1
shift
quote() { printf '%s\n' "$1" | sed "s/'/'\\\\''/g"; }
variables=
while [ $# -gt 1 ]; do
    case ${1%%=*} in "$1" | '' | *[!a-z_]*) break ;; esac
    variables="$variables${1%%=*}='$(quote "${1#*=}")'; "
    shift
done
action=${1:-} path=${2:-} command=${*:-} what=${*:-}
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
# A calling script sets ON_ONLY to leave out the hosts that are in service.
if [ -n "${ON_ONLY:-}" ]; then
    for host; do
        shift
        case ,$ON_ONLY, in *,"$host",*) set -- "$@" "$host" ;; esac
    done
    [ $# -gt 0 ] || exit 0
fi
case $0 in */*) cd -- "${0%/*}" ;; esac
proxies='http_proxy https_proxy ftp_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY'
# Every command gets these folders in its PATH, because sudo on RHEL leaves out /usr/local.
programs=/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
quoted=$(quote "$variables$command")
[ "$user" = root ] && sudo= || sudo='sudo -n '
login_works=80 sudo_fails=81

# Replaces the shell that calls it.
connect() {
    exec 4>&- 5>&-
    find_address "$host"
    remote="${sudo}sh -c 'unset $proxies; umask 022; PATH=\$PATH:$programs; export host=$host_name host_address=$address; $quoted'"
    case $action in
        # Status 0 would prove nothing: a system image can let root in, and run its own command instead.
        --login) remote="${sudo}sh -c : || exit $sudo_fails; exit $login_works" ;;
        --forget)
            [ -z "$port" ] || address="[$address]:$port"
            ssh-keygen -F "$address" >/dev/null 2>&1 || exit 0
            exec ssh-keygen -R "$address"
            ;;
        --send)
            case $path in *\$host) path=${path%\$host}$host ;; esac
            case $address in *:*) address="[$address]" ;; esac
            exec scp -F ssh_config ${port:+-P "$port"} ${jump:+-J "$jump"} -pr "./$path" "$user@$address:"
            ;;
    esac
    exec ssh -F ssh_config ${port:+-p "$port"} ${jump:+-J "$jump"} "$user@$address" "$remote"
}
# A calling script sets ON_REPORTS to its log, and shows these lines as its progress.
log=${ON_REPORTS:-}
report() { [ -z "$log" ] || printf '%s\n' "$*" >&4; }
# In its log, this line says whose output follows.
heading() { [ -z "$log" ] || echo "$1:" >&5; }
# record STATUS FILE OFFSET: keeps a failed host's last lines for the calling script, until the same
# command succeeds there. The host's output is in FILE, after OFFSET bytes.
record() {
    failures=${log%/*}/failures
    [ "$1" != 0 ] || [ -d "$failures" ] || return 0
    kept=$failures/$host,$(printf %s "$quoted" | cksum | cut -d' ' -f1)
    if [ "$1" = 0 ]; then rm -f "$kept"; return; fi
    mkdir -p "$failures"
    lines=$(tail -c "+$(($3 + 1))" "$2" | awk 'NF && !/^[^ ]+:$/' | tail -n 12)
    printf '%s\n' "${lines:-exit status $1: $command}" | sed "s/^/$host: /" >"$kept"
}
failed=0 failed_on='' without_login='' without_sudo=''
finish() {
    [ -z "$without_login" ] || { tell noLogin; tell loginRefused; tell hostKey; } >&2
    [ -z "$without_sudo" ] || tell noSudo >&2
    [ -z "$log" ] || echo "$failed $(wc -c <"$log")" >"${log%/*}/last-call"
    report ended "$failed_on"
    exit "$failed"
}
# ended STATUS FILE OFFSET
ended() {
    if [ "$action" = --login ]; then
        case $1 in
            "$login_works") ;;
            "$sudo_fails") failed=1 without_sudo=$without_sudo${without_sudo:+,}$host ;;
            *) failed=1 without_login=$without_login${without_login:+,}$host ;;
        esac
        return
    fi
    [ -z "$log" ] || record "$@"
    [ "$1" != 0 ] || return 0
    failed=$1 failed_on=$failed_on${failed_on:+,}$host
    if [ "$1" = 255 ]; then
        find_address "$host"
        echo "$host: ssh to $user@$address has failed" >&2
    elif [ "$list" != "$host" ]; then
        echo "$host: failed" >&2
    fi
}
begin_alone() {
    report begins "$host" "$what"
    status=0 offset=0
    [ -z "$log" ] || offset=$(wc -c <"$log")
}

if [ $# = 1 ] && [ "$together" = no ]; then
    heading "$host"
    begin_alone
    (connect) || status=$?
    ended "$status" "$log" "$offset"
    finish
fi
[ "$shared" = no ] || input=$(cat)
if [ "$together" = no ]; then
    for host; do
        echo "$host:" >&2
        begin_alone
        printf '%s\n' "$input" | (connect) || status=$?
        ended "$status" "$log" "$offset"
        [ "$failed" = 0 ] || [ "$each" = yes ] || break
    done
    finish
fi
outputs=$(mktemp -d) running=
trap 'rm -rf "$outputs"' EXIT
trap 'for job in $running; do kill "${job%%=*}" 2>/dev/null || :; done; exit 130' HUP INT TERM
while [ $# -gt 0 ] && { [ "$failed" = 0 ] || [ "$each" = yes ]; }; do
    running='' passed='' broken='' batch=''
    # The sshd of a jump host drops connections when ten log in at once.
    for _ in 1 2 3 4 5 6 7 8; do
        [ $# -gt 0 ] || break
        host=$1
        shift
        printf '%s\n' "$input" | connect >"$outputs/$host" 2>&1 &
        running="$running $!=$host" batch=$batch${batch:+,}$host
    done
    report begins "$batch" "$what"
    heading "$batch"
    # The hosts that failed come last, where a reader looks first.
    for job in $running; do
        host=${job#*=}
        if wait "${job%%=*}"; then passed="$passed 0=$host"; else broken="$broken $?=$host"; fi
    done
    for job in $passed $broken; do
        host=${job#*=}
        sed "s/^/$host: /" "$outputs/$host"
        ended "${job%%=*}" "$outputs/$host" 0
    done
done
finish
