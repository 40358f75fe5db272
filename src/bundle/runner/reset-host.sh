#!/bin/sh
# Runs on a host for setup.sh --reset, and destroys its part of the cluster. Packages and snapshots stay.
set -eu
: "${host:?}" "${cluster:?}"
is_exported() { grep -qs '^[#!] Made by Quorate' "$1"; }
# stop_unit UNIT FILE: only if a bundle has set it up.
stop_unit() { ! is_exported "$2" || systemctl disable --now "$1"; }
has_paired_markers() {
    awk '/^# BEGIN quorate$/ && open++ || /^# END quorate$/ && !open-- { broken = 1 } END { exit broken || open }' "$1"
}

reset() {
    [ "$(cat /etc/quorate/cluster)" = "$cluster" ] || { echo "this host does not have the mark of $cluster"; exit 1; }
    stop_unit keepalived /etc/keepalived/keepalived.conf
    stop_unit haproxy /etc/haproxy/haproxy.cfg
    stop_unit nginx /etc/nginx/nginx.conf
    for unit in etcd-backup.timer etcd.service k8s-ha-firewall.service; do stop_unit "$unit" "/etc/systemd/system/$unit"; done
    if kubeadm version >/dev/null 2>&1; then
        # With this file, kubeadm would wait for an API that is gone.
        rm -f /etc/kubernetes/admin.conf
        kubeadm reset -f --skip-phases=remove-etcd-member --cri-socket unix:///run/containerd/containerd.sock
        rm -f /etc/cni/net.d/*.conf* /run/flannel/subnet.env
        rm -rf /var/lib/cni/networks
        for link in cni0 flannel.1 flannel-v6.1; do ip link delete "$link" 2>/dev/null || :; done
    fi
    for vip in ${vips:-}; do
        ip -o address show to "$vip" | while read -r _ device _ address _; do ip address delete "$address" dev "$device"; done
    done
    for file in /etc/nftables.d/k8s-ha-*.nft; do
        [ ! -e "$file" ] || grep '^delete table' "$file" | nft -f - 2>/dev/null || :
    done
    # Not /var/lib/etcd itself, because it may be a separate disk.
    rm -rf /var/lib/etcd/member /etc/kubernetes/* /etc/etcd/pki
    rm -f /etc/keepalived/vrrp-password /var/log/kubeadm-init.log /var/log/kubeadm-join.log /run/quorate-install.pending
    ! is_exported "./$host/install.sh" || rm -rf "./${host:?}"
    for file in /etc/haproxy/haproxy.cfg /etc/nginx/nginx.conf /etc/keepalived/* /etc/etcd/etcd.env /etc/nftables.d/* \
        /etc/systemd/system/*.service /etc/systemd/system/*.timer /etc/systemd/system/*.d/* /etc/sysctl.d/* \
        /etc/modules-load.d/* /etc/profile.d/etcdctl* /etc/http-proxy.env /etc/containerd/certs.d/*/hosts.toml; do
        [ ! -f "$file" ] || ! is_exported "$file" || rm "$file"
    done
    for file in /etc/hosts /etc/cloud/templates/hosts.*.tmpl; do
        [ -e "$file" ] || continue
        has_paired_markers "$file" || { echo "broken markers in $file"; continue; }
        grep -q '^# END quorate$' "$file" || continue
        rest=$(sed '/^# BEGIN quorate$/,/^# END quorate$/d' "$file")
        printf '%s\n' "$rest" >"$file"
    done
    # The next cluster must not take these for its own.
    for file in /var/backups/etcd/etcd-*.db; do
        [ ! -e "$file" ] || { mkdir -p /var/backups/etcd-before-reset && mv "$file" /var/backups/etcd-before-reset/; }
    done
    systemctl daemon-reload
}
reset </dev/null
