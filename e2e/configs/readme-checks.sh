#!/bin/sh
# The programs that readme-checks.test.ts replaces. It links this file under each name.
# A host is a network namespace, whose /etc has the files in $ROOT/hosts/NAME/etc.
self=${0##*/} here=$ROOT/state/${host:-}

case $self in
    # add-host NAME ADDRESS
    add-host)
        mkdir -p "$ROOT/state/$1" "$ROOT/hosts/$1/etc/cni/net.d" && echo "$1" >"$ROOT/state/$2" &&
            cp "$ROOT/names" "$ROOT/hosts/$1/etc/hosts" && ip netns add "$1" &&
            ip link add "to-$1" type veth peer name ens192 netns "$1" &&
            ip link set "to-$1" master switch up && ip -n "$1" link set lo up &&
            ip -n "$1" link set ens192 up && ip -n "$1" address add "$2/16" dev ens192
        ;;
    on)
        export host="$1"
        exec ip netns exec "$1" sh -c 'mount -t overlay -o "lowerdir=$ROOT/hosts/$host/etc:/etc" overlay /etc &&
            for top in /run /opt /var/lib /var/log; do mount -t tmpfs tmpfs $top || exit; done &&
            mkdir /run/haproxy /var/lib/haproxy /var/lib/nginx /var/log/nginx && exec sh -c "$0"' "$2"
        ;;
    # eventually COMMAND
    eventually)
        for _ in $(seq 600); do "$@" >/dev/null 2>&1 && exit; /bin/sleep 0.2; done
        echo "never true: $*" >&2
        exit 1
        ;;
    ssh)
        while [ $# -gt 2 ]; do shift; done
        exec on "$(cat "$ROOT/state/$1")" "$2"
        ;;
    sleep) exec /bin/sleep 0.3 ;;
    timeout) shift && exec /usr/bin/timeout "${PATIENCE:-120}" "$@" ;;
    modprobe | sysctl) ;;
    journalctl) cat "$here/$2.log" ;;
    systemctl)
        case $* in restart* | start* | 'enable --now'*) ;; *) exit 0 ;; esac
        for unit; do
            case $unit in
                haproxy) haproxy -db -f /etc/haproxy/haproxy.cfg & ;;
                keepalived) keepalived --dont-fork --log-console --no-syslog --vrrp & ;;
                containerd) containerd --root /run/root & ;;
                *.service) sed -n 's/^ExecStart=//p' "/etc/systemd/system/$unit" | sh -e || exit ;;
            esac >>"$here/$unit.log" 2>&1 </dev/null
            case $unit in
                haproxy) eventually curl -f http://127.0.0.1:8404/alive || exit ;;
                containerd) eventually grep -q 'successfully booted' "$here/$unit.log" || exit ;;
            esac
        done
        ;;
    # The one call of `crictl version`, as gRPC: an empty request, and a reply that names the runtime.
    crictl)
        for _ in $(seq 600); do
            printf '\0\0\0\0\0' | curl -is --http2-prior-knowledge --unix-socket "${2#unix://}" --data-binary @- \
                -H 'content-type: application/grpc' -H 'te: trailers' http://localhost/runtime.v1.RuntimeService/Version >/run/reply
            # containerd 1.6 reports its start a moment too early.
            grep -aq 'not initialized' /run/reply || break
            /bin/sleep 0.2
        done
        grep -aq containerd /run/reply || { echo 'crictl: no RuntimeService' >&2; exit 1; }
        ;;
    # A cluster with the Ready nodes in $NODES.
    kubectl)
        [ "$1" = get ] || exit 0
        shift 2
        for node; do
            case " $NODES " in *" $node "*) ;; *) echo "NotFound: $node" >&2; exit 1 ;; esac
        done
        ;;
esac
