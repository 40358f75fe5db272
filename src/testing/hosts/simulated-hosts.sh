#!/bin/sh
# Every program of the hosts of simulated-hosts.ts, which links this file under each name. What has
# happened on a host is a file in $HOSTS/NAME. On the host $LAZY, the action $SKIPS does nothing.
# A plan calls some hosts by their addresses.
[ ! -f "$HOSTS/addresses/${host:-}" ] || read -r host <"$HOSTS/addresses/$host"
given=${cluster:-} self=${0##*/} here=$HOSTS/${host:-operator} cluster=$HOSTS/cluster
no() { echo "$self: $*" >&2; exit 1; }
has() { [ -e "$here/$1" ]; }
note() { [ "$host $1" = "$LAZY $SKIPS" ] || : >"$here/$1"; }
any() { for file in "$HOSTS"/*/"$1"; do [ ! -e "$file" ] || return 0; done; return 1; }
put() { { [ -d "$here/${1%/*}" ] || mkdir -p "$here/${1%/*}"; } && echo "${2:-}" >"$here/$1"; }
# What must never happen. The tests read this file.
harm() { echo "$host: $*" >>"$HOSTS/harm"; }
# etcd and the API remember a host that was wiped: as $cluster/member.NAME and $cluster/node.NAME.
count_members() {
    voters=0 up=0
    for file in "$cluster"/member.*; do
        [ -e "$file" ] || continue
        voters=$((voters + 1))
        [ ! -d "$HOSTS/${file##*/member.}/var/lib/etcd/member" ] || up=$((up + 1))
    done
}
has_quorum() { count_members && [ $((2 * up)) -gt "$voters" ]; }
key=etc/kubernetes/pki/encryption.yaml api_manifest=etc/kubernetes/manifests/kube-apiserver.yaml
api_version() { sed -n 's/.*kube-apiserver://p' "$here/$api_manifest"; }
etcd_manifest='--data-dir=/var/lib/etcd
path: /var/lib/etcd'
start_member() { { [ "$1" != stacked ] || put etc/kubernetes/manifests/etcd.yaml "$etcd_manifest"; } && note "$1" && put var/lib/etcd/member/db && { ! has "$1" || : >"$cluster/member.$host"; }; }
is_answered() { [ -e "$cluster/api" ] && any master && has_quorum || no 'connection refused'; }
# run_kubeadm ACTION ROLE MESSAGE. With the file “fails”, it ends halfway, once.
run_kubeadm() {
    ! has etc/kubernetes/kubelet.conf || no 'kubelet.conf exists'
    if [ "$1 $2" = 'join master' ] && grep -qs cloud/gcp "$cluster/terraform"; then
        grep -qF "\"$host\"" "$cluster/terraform" || harm 'joins while it is a target of Google Cloud'
    fi
    read -r authority <"$cluster/api"
    put etc/kubernetes/pki/ca.crt "BEGIN $authority" && put etc/kubernetes/kubelet.conf && put "var/log/kubeadm-$1.log"
    [ "$2" != master ] || { put etc/kubernetes/admin.conf 'kind: Config' && { any member || start_member stacked; }; }
    [ "$2" != master ] || put "$api_manifest" "    image: registry.k8s.io/kube-apiserver:$(cat "$here/etc/release")"
    if [ "$2" = master ] && any "$key"; then
        has "$key" || cp "$file" "$here/$key"
        echo "    - --encryption-provider-config=$here/$key" >>"$here/$api_manifest"
    fi
    if has fails; then rm "$here/fails"; no 'kubeadm has failed'; fi
    put var/lib/kubelet/pki/kubelet-client-current.pem "subject=O = system:nodes, CN = system:node:$host"
    note node && note "$2" && : >"$cluster/node.$host" && put "var/log/kubeadm-$1.log" "$3"
    if has breaks; then rm "$here/breaks"; exit 255; fi
}
# $(localise COMMAND): programs are found by their names, and files are in the folder of the host.
# It starts only one process, because an installation calls it hundreds of times.
localise() {
    exec sed -E -e 's#\. /etc/(profile\.d/etcdctl\.sh|http-proxy\.env)#:#g' -e 's# PATH=[^;]*;##' \
        -e 's#(/usr/local/s?bin|(sh )?/etc/kubernetes/kubeadm)/([a-z-]+\.sh|etcdctl)#\3#g' \
        -e 's#\./[^ ]*/install\.sh#install.sh#g' -e 's#sh -s#script#' \
        -e "s#(^|[ <>=\"'(;])/(etc|var|root|run|tmp|proc)/#\\1$here/\\2/#g" <<EOF
$1
EOF
}
# The script “on” starts a shell of its own, so its commands need no login shell around them.
log_in() {
    case ${command#'sudo -n '} in "sh -c 'unset "*) eval "exec $command" ;; esac
    exec sh -c "$command"
}
find_host() { read -r host <"$HOSTS/addresses/$1" && here=$HOSTS/$host && export host || exit 255; }

case $self in
    ssh)
        while [ $# -gt 2 ]; do shift; done
        find_host "${1##*@}"
        ! has off || { echo 'No route to host' >&2; exit 255; }
        command=$(localise "$2")
        cd "$here" || exit
        [ -n "${CALLS:-}" ] || log_in
        # The operator's machine loses the network during its last call, which the host still finishes.
        echo >>"$HOSTS/calls" && calls=0 && while read -r _; do calls=$((calls + 1)); done <"$HOSTS/calls"
        [ "$calls" -ge "$CALLS" ] || log_in
        [ "$calls" -gt "$CALLS" ] || sh -c "$command" >/dev/null
        exit 255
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
    bash | nft) ;;
    uname) if has hostname; then cat "$here/hostname"; else echo "$host"; fi ;;
    flock) [ "$1" != -n ] && rm -f "$3" ;;
    # A script from the input is known by its text. Only those of the runner run.
    script)
        text=$(cat)
        case $text in
            *'what the host is.'* | *'for setup.sh --reset'*) cluster=$given exec sh -c "$(localise "$text")" ;;
            # The file “dry-run-CONFIG” has the complaint of check-manifests.sh.
            *check_manifests*) ! has "dry-run-$1" || { cat "$here/dry-run-$1" >&2; exit 1; } ;;
            *'usage: spread-dns.sh'*) is_answered && if [ "${2:-}" = --check ]; then [ -e "$cluster/spread" ]; else : >"$cluster/spread"; fi ;;
            *'usage: label-nodes.sh'*) is_answered && { [ "${2:-}" = --check ] || echo "$*" >"$cluster/labels"; } ;;
            *'kind: DaemonSet'*) is_answered && for node in "$HOSTS"/*/node; do host=${node%/*} && here=$host && host=${host##*/} && note pod; done ;;
            *QUORATE_TEST_POD*) has pod && [ -e "$cluster/network" ] || no 'no test pod' ;;
            *'Installs containerd'*)
                ! has node || harm 'new packages on a running node'
                note packages && put etc/systemd/system/swap.target && put etc/release "$RELEASE"
                ;;
            *) if [ "${1:-} ${3:-}" = 'install kubeadm' ]; then echo "v$2" >"$here/new-kubeadm"; else echo ready; fi ;;
        esac
        ;;
    install.sh)
        read -r folder <"$here/folder" || exit
        [ ! -d "$folder/etc/kubernetes/kubeadm" ] || has packages || no 'kubeadm is missing'
        case ${1:-} in
            --dry-run | --check-unused | --save-remarks | --edits | --undo-edits) exit 0 ;;
            --undo) exec rm -f "$here/etc/kubernetes/files" ;;
            '') mkdir -p "$here$(sed -n 's/^saved=//p' "$folder/install.sh")" ;;
        esac
        files=$(find "$folder/etc" -type f | sort | xargs grep -hv '^ *[#!]' | cksum)
        if [ "${1:-}" = --check ]; then has etc/kubernetes/files && read -r old <"$here/etc/kubernetes/files" && [ "$old" = "$files" ]; exit; fi
        cp -R "$folder/etc" "$here/" && put etc/kubernetes/files "$files" && : >"$here/timer"
        note installed
        [ ! -e "$folder/etc/haproxy/haproxy.cfg" ] && [ ! -e "$folder/etc/nginx/nginx.conf" ] || note balancer
        ! has balancer || put proc/net/tcp '0: 0100007F:20D4 00000000:0000 0A'
        if [ -e "$folder/etc/etcd/etcd.env" ] && ! has var/lib/etcd/member; then
            [ -e "$HOSTS/operator/certificates" ] || no 'no certificates'
            ! any var/lib/etcd/member/keys || harm 'a second etcd cluster'
            start_member member
        fi
        [ -e "$folder/etc/keepalived/keepalived.conf" ] || exit 0
        ! grep -q vrrp-password "$folder/install.sh" || [ -s "$here/etc/keepalived/vrrp-password" ] || no 'no password'
        ! grep -qs 'http.*/ready' "$folder"/etc/keepalived/*.sh || exit 0
        # A host that hears no other one takes the VIP, too.
        if ! any vip || [ "$host vrrp" = "$LAZY $SKIPS" ]; then : >"$here/vip"; fi
        ;;
    containerd | kubelet) has packages && read -r found <"$here/etc/release" && echo "Kubernetes $found" || no 'not found' ;;
    init.sh)
        has installed || no 'not found'
        if any etc/kubernetes/kubelet.conf || any var/lib/etcd/member/keys; then harm 'a second cluster'; fi
        any member || rm -f "$cluster"/member.*
        rm -f "$cluster"/node.* "$cluster/network" "$HOSTS"/*/pod
        for file in "$HOSTS"/*/member; do [ ! -e "$file" ] || echo /namespaces/kube-system >"${file%/*}/var/lib/etcd/member/keys"; done
        echo $$ >"$cluster/api" && : >"$cluster/token"
        run_kubeadm init master 'control-plane has initialized successfully'
        ;;
    join-values.sh) has master && : >"$cluster/token" && echo "token=secret ${1:-}" ;;
    join.sh)
        read -r token role && [ "$token" = token=secret ] && has installed || no 'no valid token'
        is_answered
        [ -n "$role" ] || any member || [ "$up" = "$voters" ] || no 'etcd is not healthy'
        run_kubeadm join "${role:-master}" 'This node has joined the cluster'
        ;;
    encryption.sh) has installed && put "$key" "secret: $$" ;;
    kubeadm)
        has packages || no 'not found'
        case $* in
            reset*)
                rm -rf "$here/var/lib/kubelet" "$here/node" "$here/master" "$here/stacked" "$here/pod" "$here"/etc/kubernetes/*.conf "$here/etc/kubernetes/pki" "$here/etc/kubernetes/manifests"
                case $* in *remove-etcd-member*) ;; *) rm -rf "$here/var/lib/etcd/member" ;; esac
                ;;
            'init phase upload-config'*)
                grep -qx "kubernetesVersion: $(api_version)" "$here/etc/kubernetes/kubeadm/init.yaml" || harm 'uploads a version that does not run'
                ;;
            upgrade*)
                ! has upgrade-fails || no 'the upgrade has failed'
                ! has new-kubeadm || ! has master || sed -i "s/kube-apiserver:.*/kube-apiserver:$(cat "$here/new-kubeadm")/" "$here/$api_manifest"
                ;;
            'token list') [ ! -e "$cluster/token" ] || echo 'abcdef.0123456789abcdef 1h Join token of Quorate' ;;
            'token delete'*) [ "$host token" = "$LAZY $SKIPS" ] || rm "$cluster/token" ;;
        esac
        ;;
    kubectl)
        is_answered
        [ "$1" = --kubeconfig ] || has etc/kubernetes/admin.conf || no 'no admin.conf'
        case $* in
            'delete node'*) rm -f "$cluster/node.$4" ;;
            'get nodes --ignore-not-found -o name'*) [ ! -e "$cluster/node.$6" ] || echo "node/$6" ;;
            *configmap*) cat "$here/etc/kubernetes/kubeadm/init.yaml" ;;
            --kubeconfig*) [ -s "$2" ] && for node in "$HOSTS"/*/node; do node=${node%/*} && echo "${node##*/} Ready"; done ;;
            'delete --ignore-not-found -f -') cat >/dev/null; rm -f "$cluster/network" ;;
            *apply*) cat >/dev/null; : >"$cluster/network"; put etc/cni/net.d/10.conflist ;;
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
        case $* in 'get / '*) ! has var/lib/etcd/member/keys || echo /registry; exit ;; esac
        has_quorum || no 'no leader'
        for last; do :; done
        case $* in
            *'member list'*)
                for file in "$cluster"/member.*; do
                    name=${file##*/member.} && read -r url <"$HOSTS/$name/url" && echo "$name, started, $name, $url:2380, $url:2379, false"
                done
                ;;
            *'member remove'*)
                [ -e "$cluster/snapshot" ] || harm 'a member left without a snapshot'
                rm "$cluster/member.$last" && has_quorum || { : >"$cluster/member.$last"; no 'unhealthy cluster'; }
                ;;
            *'health --cluster'*) [ "$up" = "$voters" ] || no 'unhealthy cluster' ;;
            *'snapshot save'*) put "var/lib/etcd/${last##*/}" "$(cat "$cluster/data" 2>/dev/null)" && : >"$cluster/snapshot" ;;
            'del --prefix'*) rm -f "$HOSTS"/*/var/lib/etcd/member/keys ;;
        esac
        ;;
    systemctl)
        case $* in
            'show -p Result etcd-backup.service') has backup-fails && echo Result=exit-code || echo Result=success ;;
            'start etcd-backup.service') ! has backup-fails && { has member || has stacked; } && note backup && { ! has backup || : >"$here/var/backups/etcd/etcd-1.db"; } ;;
            'disable --now keepalived') rm -f "$here/vip" ;;
            'disable --now haproxy' | 'disable --now nginx') rm -f "$here/balancer" "$here/proc/net/tcp" ;;
            'disable --now etcd-backup.timer') rm -f "$here/timer" ;;
            'disable --now etcd'*) rm -f "$here/member" "$cluster/member.$host" ;;
            'enable --now etcd-backup.timer') : >"$here/timer" ;;
            'is-active etcd-backup.timer') has timer ;;
            # Any of several units. A load balancer without a VIP runs only its proxy.
            'is-active --quiet kubelet '*)
                has node || has member || has vip || case $* in *haproxy*nginx*) has balancer ;; *) false ;; esac
                ;;
            daemon-reload) ;;
            *) has installed ;;
        esac
        ;;
    ip)
        [ "$2" = address ] || exit 0
        # The VIP of a wiped host moves.
        if [ -e "$cluster/held" ] && has balancer && ! any vip; then : >"$here/vip"; fi
        ! has vip || { : >"$cluster/held"; echo "2: eth0 inet $5/32"; }
        ;;
    ss) ! has node || echo ' 127.0.0.1:6443 users:(("kubelet",pid=1,fd=3))' ;;
    getent) [ -e "$cluster/dns" ] && for address in $API; do echo "$address STREAM"; done ;;
    curl)
        case $* in
            *8404/alive*) has balancer || no 'connection refused' ;;
            *'-o /dev/null'*/readyz*) [ -e "$cluster/outside" ] && exit 35 || exit 7 ;;
            *-gfks*) [ -e "$cluster/other" ] && printf ok ;;
            */readyz*) is_answered && has node || no 'connection refused' ;;
            *:*/version) echo "gitVersion: $(api_version)," ;;
            *) echo manifest ;;
        esac
        ;;
    gen-certs.sh) : >"$here/certificates" && mkdir -p "$AUTHORITY" && : >"$AUTHORITY/ca.key" ;;
    cmp) cat >/dev/null ;;
    openssl) case $* in *-subject*kubelet*) cat "$5" ;; *) has certificates || no 'no such file' ;; esac ;;
    # The state is the option “joining=…” of the last apply. Only “output -json” fails without a state.
    terraform | tofu)
        case $2.${3:-} in
            apply.*) echo "$1 ${4:-}" >"$cluster/terraform" ;;
            output.-json) [ -e "$cluster/terraform" ] ;;
        esac
        ;;
esac
