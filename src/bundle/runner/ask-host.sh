#!/bin/sh
# Runs on a host, changes nothing, and prints in one line what the host is.
# check_name and running_version are the functions that install.sh and copy.sh use.
: "${host:?}" "${cluster:?}" "${masters:?}" "${port:?}" "${release:?}"
own=/etc/quorate kube=/etc/kubernetes found=''
is() { found="$found $*"; }
has() { case "$found " in *" $1 "*) ;; *) return 1 ;; esac; }
# check_name calls this function.
wrong() { is misnamed "name=$name" "expected=$host" "address=${host_address:-}"; }

ask() {
    # First, because a kubeadm that ends during the other questions would look as if it had failed.
    for lock in /run/kubeadm-init.lock /run/kubeadm-join.lock; do
        [ ! -e "$lock" ] || flock -n "$lock" true || is busy
    done
    check_name
    ask_mark
    # Without ss, which a bare host can lack. 0A is the state of a port that listens.
    for table in /proc/net/tcp /proc/net/tcp6; do
        [ -e "$table" ] || continue
        listening=$(awk '$4 == "0A" { sub(/.*:/, "", $2); print $2 }' "$table") || exit
        for each in $listening; do is "listens=$((0x$each))"; done
    done
    for each in ${vips:-}; do [ -z "$(ip -o address show to "$each" 2>/dev/null)" ] || is vip; done
    for each in $({
        sed -n 's/^ *interface //p' /etc/keepalived/keepalived.conf
        sed -n "/name: vip_interface/{n;s/.*value: //;s/[\"']//g;p;}" "$kube/manifests/kube-vip.yaml"
    } 2>/dev/null); do is "vip-on=$each"; done
    ask_data
    ask_node
    if [ ! -e "$own/unfinished-balancer" ] && has listens=8404; then
        ! grep -qs 'Made by Quorate' /etc/keepalived/keepalived.conf || systemctl is-active --quiet keepalived && is balancer
    fi
    [ ! -s /etc/keepalived/vrrp-password ] || is password
    echo "answered$found end"
}
# Many clusters have the same name, so the mark also lists their masters.
ask_mark() {
    if [ ! -s "$own/cluster" ]; then
        ! grep -qs 'Made by Quorate' /etc/sysctl.d/90-k8s.conf /etc/etcd/etcd.env /etc/haproxy/haproxy.cfg /etc/nginx/nginx.conf || is older
        return
    fi
    read -r mark <"$own/cluster"
    theirs=''
    [ ! -s "$own/masters" ] || read -r theirs <"$own/masters"
    for each in ${theirs:-$masters}; do
        case " $masters " in *" $each "*) [ "$mark" != "$cluster" ] || has ours || is ours ;; esac
    done
    has ours || { is other-mark; return; }
    [ -n "$theirs" ] || is name-only
    [ "$theirs" != "$masters" ] || is marked
    [ ! -s "$own/settings" ] || is recorded "record=$(cat "$own/settings" "$own/topology.json" | cksum | cut -d' ' -f1)"
}
ask_data() {
    for file in "$kube/kubelet.conf" "$kube/admin.conf" "$kube/manifests/kube-apiserver.yaml" "$kube/manifests/etcd.yaml" \
        /var/lib/rancher/*/agent /var/lib/rancher/*/server /var/lib/k0s/pki; do
        if [ -e "$file" ]; then is data kube "holds=$file"; break; fi
    done
    has ours || [ ! -e "$kube/pki/ca.key" ] || is keys "holds=$kube/pki/ca.key"
    [ -d /var/lib/etcd/member ] || return 0
    is member holds=/var/lib/etcd/member
    if [ ! -e /etc/etcd/etcd.env ]; then is data kube; return; fi
    # An external etcd runs before the cluster exists. If it does not answer, its files do.
    # shellcheck disable=SC1091
    if keys=$(. /etc/profile.d/etcdctl.sh; ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 etcdctl get / --prefix --keys-only --limit=1 --consistency=s); then
        [ -z "$keys" ] || is data
    else
        grep -rqa /namespaces/kube-system /var/lib/etcd/member
        [ $? = 1 ] || is data
    fi
}
ask_node() {
    kubelet=$(kubelet --version 2>/dev/null)
    # An image can have a kubelet, and still swap. packages.sh masks this unit last.
    [ "${kubelet#* }" != "$release" ] || [ ! -e /etc/systemd/system/swap.target ] || [ -e "$own/unfinished-programs" ] || is programs
    has kube || return 0
    if [ -e "$own/unfinished-joined" ] &&
        ! grep -qsE 'has initialized successfully|has joined the cluster' /var/log/kubeadm-init.log /var/log/kubeadm-join.log; then
        is half
        [ ! -e /var/log/kubeadm-init.log ] || is failed-init
        return
    fi
    [ -e "$kube/kubelet.conf" ] || { is damaged; return; }
    is node programs
    for each in $(running_version); do is "runs=$each"; done
    [ -e "$own/unfinished-joined" ] || is joined
    # The kubelet's certificate has the name under which the node joined, whatever the host is called now.
    node=$(openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem 2>/dev/null |
        sed -n 's/.*system:node:\([a-z0-9.-]*\).*/\1/p')
    [ "$node" != "$host" ] || is certified
    if [ -n "$node" ] && { [ "$node" != "$host" ] || has misnamed; }; then is renamed "joined-as=$node"; fi
    # Only the first certificate, and without line ends, because kubeadm writes a worker's copy itself.
    [ ! -s "$kube/pki/ca.crt" ] || is "authority=$(sed -n '/BEGIN/,$p; /END/q' "$kube/pki/ca.crt" | tr -d '\r\n' | cksum | cut -d' ' -f1)"
    set --
    # On a new node, an older file is left from something else than this cluster.
    if [ -e "$own/untested" ]; then is untested; set -- -newer "$kube/pki/ca.crt"; fi
    [ -z "$(find /etc/cni/net.d -type f -name '*.conf*' "$@" 2>/dev/null)" ] || is network
    [ -e "$kube/admin.conf" ] || return 0
    is "endpoint=$(sed -n "s/[\"']//g; s/^controlPlaneEndpoint: //p" "$kube/kubeadm/init.yaml")"
    grep -qs goaway-chance "$kube/manifests/kube-apiserver.yaml" || is no-goaway
    ! curl -fks -m 10 "https://localhost:$port/readyz" >/dev/null || is serves
}
# The shell reads this script from its input, which no program may take.
ask </dev/null
