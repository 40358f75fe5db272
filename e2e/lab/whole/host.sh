#!/bin/bash
# The hosts of a whole cluster. CLUSTER is its folder, and the name of that folder is its name.
#   host.sh CLUSTER on HOST COMMAND…   runs the command as root, as at the console
#   host.sh CLUSTER boot HOST ADDRESS INTERFACE LAYERS [FOLDER PATH]   FOLDER appears at PATH
#   host.sh CLUSTER cut HOST           cuts the power; the disk stays
#   host.sh CLUSTER remove             ends all hosts, and removes their namespaces, cgroups and disks
# A host has its own network, processes, mounts and cgroups, and systemd as process 1. All hosts are connected
# to one bridge, which is in a namespace too, so none of them reaches the network of this computer.
set -euo pipefail
umask 022
cluster=$1 action=$2 host=${3:-}
switch=quorate-${cluster##*/} disk=$cluster/hosts/$host
group=$switch/$host network=$switch.$host
path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# Prints process 1 of the host. Fails if that number is no longer the host's.
first_process() {
    local pid
    pid=$(cat "$disk/pid" 2>/dev/null) && grep -qsE ":/$group(/|\$)" "/proc/$pid/cgroup" && echo "$pid"
}
enter_cgroups() { for hierarchy in /sys/fs/cgroup/*/; do echo 0 >"$hierarchy$group/cgroup.procs"; done; }
remove_cgroups() {
    local hierarchy left
    for _ in $(seq 100); do
        left=no
        for hierarchy in /sys/fs/cgroup/*/; do
            [ ! -d "$hierarchy$1" ] || find "$hierarchy$1" -depth -type d -exec rmdir {} + 2>/dev/null || left=yes
        done
        [ $left = yes ] || return 0
        sleep 0.3
    done
    echo "The cgroup $1 still has processes." >&2
    return 1
}

case $action in
on)
    pid=$(first_process) || { echo "$host is off." >&2; exit 1; }
    # In the cgroups of the host, the command shares its processor time.
    enter_cgroups
    exec nsenter -t "$pid" -m -u -i -n -p -C -r -w env -i HOME=/root TERM=dumb LANG=C.UTF-8 PATH=$path "${@:4}"
    ;;
cut)
    # The cable goes first, so that no peer hears of closed connections.
    [ ! -e "/run/netns/$network" ] || ip -n "$switch" link del "$(cat "$disk/port")" 2>/dev/null || :
    if pid=$(first_process); then kill -9 "$pid"; fi
    remove_cgroups "$group"
    [ ! -e "/run/netns/$network" ] || ip netns del "$network"
    rm -f "$disk/pid"
    ;;
remove)
    trap '' INT TERM HUP
    for disk in "$cluster"/hosts/*/; do [ ! -d "$disk" ] || bash "$0" "$cluster" cut "$(basename "$disk")" & done
    wait
    [ ! -e "/run/netns/$switch" ] || ip netns del "$switch"
    remove_cgroups "$switch"
    rm -rf "$cluster"
    ;;
boot)
    address=$4 interface=$5 port=p${4##*.}
    if [ ! -e "/run/netns/$switch" ]; then
        ip netns add "$switch"
        ip -n "$switch" link add br0 up type bridge
    fi
    echo "$port" >"$disk/port"
    ip netns add "$network"
    ip -n "$switch" link add "$port" type veth peer name "$interface" address "$(printf '02:77:00:00:00:%02x' "${address##*.}")" netns "$network"
    ip -n "$switch" link set "$port" master br0 up
    ip -n "$network" address add "$address/24" dev "$interface"
    ip -n "$network" link set "$interface" up
    ip -n "$network" link set lo up
    ip -n "$network" route add default via "${address%.*}.1"
    for hierarchy in /sys/fs/cgroup/*/; do
        mkdir -p "$hierarchy$switch"
        if [ -e "${hierarchy}cpuset.cpus" ]; then
            echo 1 >"$hierarchy$switch/cgroup.clone_children"
            for file in cpuset.cpus cpuset.mems; do cat "$hierarchy$file" >"$hierarchy$switch/$file"; done
        fi
        mkdir -p "$hierarchy$group"
    done
    # Otherwise a whole cluster would get as much of a busy computer as one process does.
    echo 4096 >"/sys/fs/cgroup/cpu/$switch/cpu.shares"
    (
        enter_cgroups
        exec nsenter --net="/run/netns/$network" setsid unshare --cgroup --mount --pid --uts --ipc --fork --kill-child \
            bash "$0" "$cluster" init "$host" "${@:6}"
    ) </dev/null >"$disk/console.log" 2>&1 &
    for _ in $(seq 600); do
        pid=$(tr -d ' ' <"/proc/$!/task/$!/children") || break
        [ -z "$pid" ] || echo "$pid" >"$disk/pid"
        [ "$(cat "/proc/${pid:-0}/comm" 2>/dev/null)" != systemd ] || exit 0
        sleep 0.1
    done
    cat "$disk/console.log" >&2
    exit 1
    ;;
init)
    mount --make-rprivate /
    rm -rf "$disk/work"
    mkdir -p "$disk"/{files,work,root,containerd,kernel}
    # All hosts share one disk. With `volatile`, none of them waits for the writes of the others.
    mount -t overlay overlay -o "volatile,lowerdir=$4,upperdir=$disk/files,workdir=$disk/work" "$disk/root"
    cd "$disk/root"
    mkdir -p var/lib/containerd .old
    mount --bind "$disk/containerd" var/lib/containerd
    [ $# -lt 6 ] || mount --mkdir --bind "$5" "./$6"
    # Of the kernel's settings, a host may change only those of its own network.
    mount -t proc proc proc
    mount --bind proc/sys proc/sys
    mount --bind proc/sys/net proc/sys/net
    mount -o remount,bind,ro proc/sys
    # The kubelet would set these for the whole computer, and `swapoff -a` would turn its swap off.
    for setting in sys/vm/overcommit_memory=1 sys/kernel/panic=10 sys/kernel/panic_on_oops=1 \
        sys/kernel/keys/root_maxkeys=1000000 sys/kernel/keys/root_maxbytes=25000000 "swaps=$(head -n 1 /proc/swaps)"; do
        file=${setting%%=*}
        echo "${setting#*=}" >"$disk/kernel/${file##*/}"
        mount --bind "$disk/kernel/${file##*/}" "proc/$file"
    done
    mount -t sysfs sysfs sys
    mount -o remount,bind,ro sys
    mount -t tmpfs -o mode=755 tmpfs sys/fs/cgroup
    for hierarchy in /sys/fs/cgroup/*/; do
        name=$(basename "$hierarchy")
        if [ -L "${hierarchy%/}" ]; then cp -P "${hierarchy%/}" sys/fs/cgroup/; continue; fi
        mkdir "sys/fs/cgroup/$name"
        case $name in
        unified) mount -t cgroup2 cgroup2 "sys/fs/cgroup/$name" ;;
        systemd) mount -t cgroup -o none,name=systemd cgroup "sys/fs/cgroup/$name" ;;
        *) mount -t cgroup -o "$name" cgroup "sys/fs/cgroup/$name" ;;
        esac
    done
    mount -t tmpfs -o mode=755 tmpfs dev
    for device in null:1:3 zero:1:5 full:1:7 random:1:8 urandom:1:9 tty:5:0 kmsg:1:11; do
        IFS=: read -r name major minor <<<"$device"
        mknod -m 666 "dev/$name" c "$major" "$minor"
    done
    mount --mkdir -t devpts -o newinstance,ptmxmode=0666,mode=620 devpts dev/pts
    mount --mkdir -t tmpfs tmpfs dev/shm
    ln -s pts/ptmx dev/ptmx
    for link in fd=fd stdin=fd/0 stdout=fd/1 stderr=fd/2; do ln -s "/proc/self/${link#*=}" "dev/${link%=*}"; done
    mount -t tmpfs -o mode=755 tmpfs run
    hostname "$host"
    # cloud-init does this at every boot.
    sed "/^## template/d; s/{{[a-z]*}}/$host/g" etc/cloud/templates/hosts.debian.tmpl >etc/hosts
    pivot_root . .old
    umount -l /.old
    mount --make-rshared /
    exec env -i container=lab PATH=$path /lib/systemd/systemd --show-status=false
    ;;
*)
    sed -n '2,6s/^# //p' "$0" >&2
    exit 2
    ;;
esac
