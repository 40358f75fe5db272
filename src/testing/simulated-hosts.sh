#!/bin/sh
# Every program of the hosts of simulated-hosts.ts, which links this file under each name. What has
# happened on a host is a file in $HOSTS/NAME. On the host $LAZY, the action $SKIPS does nothing.
self=${0##*/} here=$HOSTS/${host:-operator} cluster=$HOSTS/cluster
no() { echo "$self: $*" >&2; exit 1; }
has() { [ -e "$here/$1" ]; }
note() { [ "$host $1" = "$LAZY $SKIPS" ] || : >"$here/$1"; }
any() { for file in "$HOSTS"/*/"$1"; do [ ! -e "$file" ] || return 0; done; return 1; }
is_answered() { [ -e "$cluster/api" ] || no 'connection refused'; }
find_host() { read -r host <"$HOSTS/addresses/$1" && here=$HOSTS/$host && export host || exit 255; }

case $self in
    ssh)
        while [ $# -gt 2 ]; do shift; done
        find_host "${1##*@}"
        # Programs are found by their names, and files are in the folder of the host.
        command=$(printf '%s\n' "$2" | sed -E -e 's#\. /etc/(profile\.d/etcdctl\.sh|http-proxy\.env)#:#g' \
            -e 's#(/usr/local/s?bin|/etc/kubernetes/kubeadm)/([a-z-]+\.sh|etcdctl)#\2#g' \
            -e 's#\./[^ ]*/install\.sh#install.sh#g' -e 's#sh -s#script#' \
            -e "s#([ >=\"])/(etc|var|root|run|tmp)/#\\1$here/\\2/#g")
        cd "$here" && exec sh -c "$command"
        ;;
    scp)
        while [ $# -gt 2 ]; do shift; done
        address=${2##*@} && address=${address%:} && address=${address#[} && find_host "${address%]}"
        [ -d "$1" ] && [ "${1##*/}" = "$host" ] && echo "$PWD/$1" >"$here/folder" || no "wrong folder $1"
        ;;
    sudo) shift && exec "$@" ;;
    # The pause before another attempt. Nothing changes meanwhile, so the block gives up.
    sleep) [ "$1" != 5 ] || kill "$PPID" ;;
    timeout) shift && exec "$@" ;;
    bash) ;;
    # A script from the input is known by its text. It never runs.
    script)
        case $(cat) in
            *'kind: DaemonSet'*) is_answered && for node in "$HOSTS"/*/node; do host=${node%/*} && here=$host && host=${host##*/} && note pod; done ;;
            *QUORATE_TEST_POD*) has pod && [ -e "$cluster/network" ] || no 'no test pod' ;;
            *'Installs containerd'*) note packages ;;
            *) echo ready ;;
        esac
        ;;
    install.sh)
        read -r folder <"$here/folder" || exit
        [ ! -d "$folder/etc/kubernetes/kubeadm" ] || has packages || no 'kubeadm is missing'
        [ "${1:-}" != --dry-run ] || exit 0
        note installed
        [ ! -e "$folder/etc/haproxy/haproxy.cfg" ] && [ ! -e "$folder/etc/nginx/nginx.conf" ] || note balancer
        [ ! -e "$folder/etc/etcd/etcd.env" ] || { [ -e "$HOSTS/operator/certificates" ] && note member; } || no 'no certificates'
        [ -e "$folder/etc/keepalived/keepalived.conf" ] || exit 0
        ! grep -q vrrp-password "$folder/install.sh" || [ -s "$here/etc/keepalived/vrrp-password" ] || no 'no password'
        ! grep -qs 'http.*/ready' "$folder"/etc/keepalived/*.sh || exit 0
        # A host that hears no other one takes the VIP, too.
        if ! any vip || [ "$host vrrp" = "$LAZY $SKIPS" ]; then : >"$here/vip"; fi
        ;;
    containerd | kubelet) has packages || no 'not found' ;;
    init.sh)
        has installed || no 'not found'
        note node && note master && : >"$cluster/api" && : >"$cluster/token" && { any member || note stacked; }
        if has breaks; then rm "$here/breaks"; exit 255; fi
        ;;
    join-values.sh) has master && : >"$cluster/token" && echo "token=secret ${1:-}" ;;
    join.sh)
        read -r token role && [ "$token" = token=secret ] && has installed || no 'no valid token'
        note node
        [ -n "$role" ] || { note master && { ! any stacked || note stacked; }; }
        ;;
    encryption.sh) has installed ;;
    kubeadm)
        has packages || no 'not found'
        case $* in
            'token list') [ ! -e "$cluster/token" ] || echo 'abcdef.0123456789abcdef 1h' ;;
            'token delete'*) [ "$host token" = "$LAZY $SKIPS" ] || rm "$cluster/token" ;;
        esac
        ;;
    kubectl)
        is_answered
        case $* in
            --kubeconfig*) [ -s "$2" ] && for node in "$HOSTS"/*/node; do node=${node%/*} && echo "${node##*/} Ready"; done ;;
            *apply*) cat >/dev/null; : >"$cluster/network" ;;
            *rollout*quorate-test*) any pod || no 'not found' ;;
            *wait* | *rollout*)
                [ -e "$cluster/network" ] || no 'timed out'
                for word; do case $word in node/*) [ -e "$HOSTS/${word#node/}/node" ] || no "no $word" ;; esac; done
                ;;
            'get node '*) [ -e "$HOSTS/$3/node" ] || no "no node $3" ;;
            *'get nodes -l'*) for node in "$HOSTS"/*/master; do node=${node%/*} && echo "node/${node##*/}"; done ;;
            *'get -o name'*) ! any pod || echo daemonset/quorate-test ;;
            *delete*quorate-test*) rm -f "$HOSTS"/*/pod ;;
        esac
        ;;
    crictl) [ "$1" != exec ] || { shift 2 && exec "$@"; } ;;
    etcdctl)
        has member || has stacked || no 'connection refused'
        case $* in *'member list'*)
            for file in "$HOSTS"/*/member "$HOSTS"/*/stacked; do
                [ -e "$file" ] || continue
                read -r url <"${file%/*}/url" && file=${file%/*} && echo "1, started, ${file##*/}, $url:2380, $url:2379, false"
            done
            ;;
        esac
        ;;
    systemctl)
        case $* in
            'start etcd-backup.service') { has member || has stacked; } && note backup && { ! has backup || : >"$here/var/backups/etcd/etcd-1.db"; } ;;
            *) has installed ;;
        esac
        ;;
    ip) [ "$2" != address ] || ! has vip || echo "2: eth0 inet $5/32" ;;
    ss) ! has node || echo ' 127.0.0.1:6443 users:(("kubelet",pid=1,fd=3))' ;;
    getent) [ -e "$cluster/dns" ] && for address in $API; do echo "$address STREAM"; done ;;
    curl)
        case $* in
            *8404/alive*) has balancer || no 'connection refused' ;;
            *'-o /dev/null'*/readyz*) [ -e "$cluster/outside" ] && exit 35 || exit 7 ;;
            */readyz*) is_answered && has node || no 'connection refused' ;;
            *) echo manifest ;;
        esac
        ;;
    gen-certs.sh) : >"$here/certificates" ;;
    openssl) has certificates || no 'no such file' ;;
    terraform) if [ "$2" = apply ]; then : >"$cluster/terraform"; elif [ "$2" = output ]; then [ -e "$cluster/terraform" ]; fi ;;
esac
