#!/bin/bash
# prepare.sh CACHE BUILT [RELEASE…]: fills CACHE with what the hosts are made of, and with all that they can download.
# BUILT is the release of Kubernetes that Go builds. The other releases come from conda-forge.
# It installs nothing on this computer. A second run does only the stages that have not ended, or have changed.
set -euo pipefail
umask 022
here=$(cd "$(dirname "$0")" && pwd) cache=$1 built=$2 releases=("${@:2}")
root=$cache/root www=$cache/www services=$cache/services keys=$cache/keys build=$cache/build
debian=${QUORATE_LAB_DEBIAN:-http://deb.debian.org/debian} mirror=$www/deb.debian.org/debian
mkdir -p "$build" "$cache/done"
cd "$build"
exec 9>"$cache/lock"
flock -w 3600 9

# apt of this computer, with its own lists. It takes the Debian of the hosts as the installed system.
apt() {
    apt-get -q -o Dir::Etc::SourceList="$build/apt/sources.list" -o Dir::Etc::SourceParts=- -o APT::Sandbox::User=root \
        -o Dir::State::Lists="$build/apt/lists" -o Dir::Cache="$build/apt/cache" -o Dir::State::status="${installed:-/dev/null}" \
        -o Dir::Cache::pkgcache=pkgcache.bin -o Dir::Cache::srcpkgcache=srcpkgcache.bin -o APT::Default-Release=bookworm "$@"
}
# download FOLDER PACKAGE…: with all that the hosts lack for them.
download() {
    mkdir -p "$1/partial"
    installed=$root/var/lib/dpkg/status apt -o Dir::Cache::archives="$1" install -y -d --no-install-recommends "${@:2}"
    rm -r "$1/partial" "$1/lock"
}
# unpack FOLDER DEB…: only the files. /bin, /sbin and /lib are links on the hosts.
unpack() {
    for deb in "${@:2}"; do dpkg-deb -x "$deb" "$1"; done
    for folder in bin sbin lib; do
        [ -d "$1/$folder" ] || continue
        mkdir -p "$1/usr/$folder"
        cp -a "$1/$folder/." "$1/usr/$folder/"
        rm -r "${1:?}/$folder"
    done
}
# package NAME VERSION DEPENDS FOLDER [AFTER-INSTALL]: of the files in parts/NAME.
package() {
    mkdir -p "parts/$1/DEBIAN" "$4"
    printf 'Package: %s\nVersion: %s\nArchitecture: amd64\nMaintainer: lab <lab@example.com>\nDescription: copy for the lab\n%b' \
        "$1" "$2" "${3:+Depends: $3\n}" >"parts/$1/DEBIAN/control"
    [ -z "${5:-}" ] || printf '#!/bin/sh\nsystemctl daemon-reload\n%s\n' "$5" | install -m 755 /dev/stdin "parts/$1/DEBIAN/postinst"
    # As in the real packages. copy.sh recognises an unedited config by this list.
    [ ! -f "parts/$1/etc/containerd/config.toml" ] || echo /etc/containerd/config.toml >"parts/$1/DEBIAN/conffiles"
    dpkg-deb --root-owner-group -Znone -b "parts/$1" "$4/$1_$2.deb"
    rm -r "parts/$1"
}
# sign LIST [FIELDS]: InRelease for a list of packages.
sign() {
    printf '%bDate: %s\nSHA256:\n %s %s %s\n' "${2:-}" "$(date -Ru)" "$(hash_of "$1")" "$(stat -c %s "$1")" "$1" |
        gpg --homedir "$keys/gpg" --batch --yes --clearsign -o InRelease
    gpgconf --homedir "$keys/gpg" --kill all
}
hash_of() { sha256sum <"$1" | cut -d' ' -f1; }
# module FIELD NAME: of a pinned Go module.
module() { go list -C "$here/../tools/node" -m -f "{{.$1}}" "$2"; }
# tag_of IMAGE: as kubeadm of $release asks for it.
tag_of() { "$bin/kubeadm" config images list --kubernetes-version "v$release" | sed -n "s#^registry.k8s.io/\(.*/\)\?$1:##p"; }

stage_addons() {
    [ -x "$cache/addons/bin/coredns" ] || micromamba create -q -y -p "$cache/addons" -c conda-forge cni-plugins coredns
}
stage_programs() {
    if [ "$release" = "$built" ]; then
        QUORATE_LAB_TOOLS=$bin node "$here/../../../tools/lab/lab-tools.ts" --whole
        install -m 755 "$bin/kubeadm" "$bin/kubectl" "$services/usr/bin/"
    else
        [ -x "$bin/kubelet" ] || micromamba create -q -y -p "${bin%/bin}" -c conda-forge kubernetes-{node,server,client}="$release"
        install -m 755 "$services"/usr/bin/etcd{,ctl,utl} "$bin/"
    fi
}
stage_lists() {
    mkdir -p apt/lists/partial apt/cache/archives/partial
    for suite in bookworm trixie; do
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $debian $suite main"
    done >apt/sources.list
    apt update
    # Debian 13 has an etcd and a containerd that are new enough for the older releases, and both run on Debian 12.
    rm -f ./*.deb
    apt download debootstrap/bookworm etcd-server/trixie etcd-client/trixie containerd/trixie
}
stage_debian() {
    rm -rf "$root"
    dpkg-deb -x debootstrap_*.deb deb
    DEBOOTSTRAP_DIR=$PWD/deb/usr/share/debootstrap deb/usr/sbin/debootstrap --variant=minbase \
        --include=systemd,systemd-sysv,dbus,iproute2,procps,openssl,ca-certificates,curl,netcat-openbsd,iputils-arping,iputils-ping,kmod,less,netbase,openssh-server,sudo \
        bookworm "$root" "$debian"
    rm -f "$root"/var/cache/apt/archives/*.deb "$root"/var/lib/apt/lists/*_* "$root"/etc/ssh/ssh_host_*
}
stage_layers() {
    rm -rf "$services" "$cache/fio"
    # One layer for the company's servers and the operator's computer, and one for the hosts.
    download "$build/services" nginx dnsmasq-base tinyproxy-bin docker-registry skopeo haproxy busybox-static iptables conntrack
    unpack "$services" services/*.deb etcd-*.deb
    download "$build/fio" fio
    unpack "$cache/fio" fio/*.deb
}
stage_keys() {
    rm -rf "$keys"
    install -d -m 700 "$keys" "$keys/gpg"
    cd "$keys"
    ssh-keygen -q -t ed25519 -N '' -C operator -f operator
    gpg --homedir gpg --batch --passphrase '' --quick-gen-key 'Lab packages <lab@example.com>' ed25519 sign never
    gpg --homedir gpg --armor --export >packages.asc
    gpgconf --homedir gpg --kill all
    openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj '/CN=Lab root' -keyout root.key -out root.crt
}
stage_settings() {
    echo 'deb [trusted=yes] http://deb.debian.org/debian ./' >"$root/etc/apt/sources.list"
    echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/lab"
    install -m 644 "$keys/root.crt" "$root/usr/local/share/ca-certificates/lab.crt"
    cat "$keys/root.crt" >>"$root/etc/ssl/certs/ca-certificates.crt"
    # modprobe must find these modules, and load none.
    modules=$root/lib/modules/$(uname -r)
    mkdir -p "$modules"
    : >"$modules/modules.order"
    printf 'kernel/fs/overlayfs/overlay.ko\nkernel/net/bridge/br_netfilter.ko\n' >"$modules/modules.builtin"
    chroot "$root" depmod "$(uname -r)"
    # Services that would change this computer, or have nothing to do here.
    for name in systemd-{sysctl,timesyncd,udevd,binfmt,pstore,modules-load} chrony e2scrub_reap console-getty getty@tty1 fstrim apt-daily{,-upgrade}; do
        ln -sf /dev/null "$root/etc/systemd/system/$name.service"
    done
    ln -sf /lib/systemd/system/multi-user.target "$root/etc/systemd/system/default.target"
    printf '[Journal]\nReadKMsg=no\n' >"$root/etc/systemd/journald.conf"
    : >"$root/etc/machine-id"
    install -m 755 "$here/stand-ins/timedatectl" "$root/usr/local/bin/"
    install -m 755 "$here/stand-ins/runc" "$root/usr/local/sbin/"
}
stage_sources() {
    rm -rf parts "$mirror"
    mkdir parts
    download "$mirror" gpg nftables iptables conntrack runc haproxy keepalived nginx libnginx-mod-stream firewalld ufw ansible-core
    # The distribution's containerd is that of Debian 13.
    unpack parts/containerd containerd_*.deb
    package containerd "$(dpkg-deb -f containerd_*.deb Version)" runc "$mirror" 'systemctl enable --now containerd'
    (cd "$mirror" && dpkg-scanpackages -m . >Packages)
    mkdir -p "$www/mirror.bank.example/manifests"
    ln -sfn ../pkgs.k8s.io "$www/mirror.bank.example/kubernetes"
    ln -sfn ../download.docker.com/linux "$www/mirror.bank.example/docker"
    ln -sfn ../github.com/etcd-io/etcd/releases/download "$www/mirror.bank.example/etcd"
    install -m 644 "$here/stand-ins/network.yaml" "$www/mirror.bank.example/manifests/"
}
stage_docker() {
    out=$www/download.docker.com/linux/debian
    rm -rf parts "$out"
    install -D -m 755 -t parts/containerd.io/usr/bin "$bin"/{containerd,containerd-shim-runc-v2,ctr}
    install -D -m 644 -t parts/containerd.io/usr/lib/systemd/system "$(module Dir github.com/containerd/containerd/v2)/containerd.service"
    sed -i s#/usr/local/bin#/usr/bin# parts/containerd.io/usr/lib/systemd/system/containerd.service
    # Like Docker's package, it turns off the plug-in that the kubelet needs.
    echo 'disabled_plugins = ["cri"]' | install -D -m 644 /dev/stdin parts/containerd.io/etc/containerd/config.toml
    package containerd.io "$(module Version github.com/containerd/containerd/v2 | tr -d v)-1" runc "$out/pool" 'systemctl enable --now containerd'
    install -m 644 "$keys/packages.asc" "$out/gpg"
    cd "$out"
    dpkg-scanpackages -m pool | install -D -m 644 /dev/stdin dists/bookworm/stable/binary-amd64/Packages
    cd dists/bookworm
    sign stable/binary-amd64/Packages 'Suite: bookworm\nComponents: stable\nArchitectures: amd64\n'
}
stage_packages() {
    out="$www/pkgs.k8s.io/core:/stable:/v${release%.*}/deb"
    rm -rf parts "$out"
    for name in kubeadm kubelet kubectl; do install -D -m 755 "$bin/$name" "parts/$name/usr/bin/$name"; done
    if [ "$release" = "$built" ]; then
        install -D -m 755 -t parts/kubeadm/usr/libexec "$bin/kubeadm"
        install -m 755 "$here/stand-ins/kubeadm" parts/kubeadm/usr/bin/
    fi
    install -D -m 644 -t parts/kubelet/usr/lib/systemd/system "$here/stand-ins/kubelet.service"
    install -D -m 644 -t parts/kubeadm/usr/lib/systemd/system/kubelet.service.d "$here/stand-ins/10-kubeadm.conf"
    install -D -m 644 /dev/null parts/kubelet/etc/kubernetes/manifests/.kubelet-keep
    install -D -m 755 -t parts/cri-tools/usr/bin "$cache/programs-$built/bin/crictl"
    install -D -m 755 -t parts/kubernetes-cni/opt/cni/bin "$cache"/addons/lib/cni/{bridge,host-local,loopback,portmap}
    package kubeadm "$release-1.1" '' "$out"
    package kubectl "$release-1.1" '' "$out"
    package kubelet "$release-1.1" 'iptables, kubernetes-cni, mount, util-linux' "$out" "[ -n \"\$2\" ] || systemctl enable kubelet"
    package cri-tools "${release%.*}.0-1.1" '' "$out"
    package kubernetes-cni 1.3.0-1.1 '' "$out"
    install -m 644 "$keys/packages.asc" "$out/Release.key"
    (cd "$out" && dpkg-scanpackages -m . >Packages && sign Packages)
    # As the archive of the version that this kubeadm installs.
    version=v$(tag_of etcd | cut -d- -f1)
    name=etcd-$version-linux-amd64 out=$www/github.com/etcd-io/etcd/releases/download/$version
    mkdir -p "$out"
    tar -C "$bin" --transform "s#^#$name/#" -c etcd etcdctl etcdutl | gzip -1 >"$out/$name.tar.gz"
    (cd "$out" && sha256sum "$name.tar.gz" >SHA256SUMS)
}

# add PATH FILE: a program of the next image, with its libraries.
add() {
    install -D -m 755 "$2" "layer/$1"
    LD_LIBRARY_PATH=$services/usr/lib/x86_64-linux-gnu:$root/usr/lib/x86_64-linux-gnu \
        "$root/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2" --list "$2" 2>/dev/null |
        awk '$2 == "=>" && $1 !~ /^\// { print $1, $3 }' |
        while read -r name file; do install -D -m 755 "$file" "layer/usr/lib/x86_64-linux-gnu/$name"; done || :
}
add_shell() {
    install -D -m 755 "$services/usr/bin/busybox" layer/bin/sh
    for program in sed cp; do ln -s sh "layer/bin/$program"; done
}
add_iptables() {
    add usr/sbin/multi "$services/usr/sbin/xtables-nft-multi"
    for program in ip{,6}tables{,-save,-restore}; do ln -s multi "layer/usr/sbin/$program"; done
    for module in "$services"/usr/lib/x86_64-linux-gnu/xtables/*.so; do add "${module#"$services"}" "$module"; done
}
# image NAME TAGS [FIELDS]: of the added programs, as files that a web server offers as a registry.
image() {
    local out=$www/registry/v2/$1 kind=application/vnd.oci.image file tag
    install -D -m 755 -t layer/lib64 "$root/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2"
    install -d -m 1777 layer/tmp
    tar -C layer -cf layer.tar .
    gzip -1 <layer.tar >layer.gz
    printf '{"architecture":"amd64","os":"linux","rootfs":{"type":"layers","diff_ids":["sha256:%s"]},"config":{"Env":["PATH=%s"]%s}}' \
        "$(hash_of layer.tar)" /usr/local/bin:/usr/sbin:/usr/bin:/bin "${3:+,$3}" >config.json
    about() { printf '{"mediaType":"%s","digest":"sha256:%s","size":%s}' "$kind.$2" "$(hash_of "$1")" "$(stat -c %s "$1")"; }
    printf '{"schemaVersion":2,"mediaType":"%s","config":%s,"layers":[%s]}' \
        "$kind.manifest.v1+json" "$(about config.json config.v1+json)" "$(about layer.gz layer.v1.tar+gzip)" >manifest.json
    for file in layer.gz config.json; do install -D -m 644 "$file" "$out/blobs/sha256:$(hash_of "$file")"; done
    for tag in $2 "sha256:$(hash_of manifest.json)"; do install -D -m 644 manifest.json "$out/manifests/$tag"; done
    rm -r layer layer.tar layer.gz
}
stage_images() {
    rm -rf layer
    mkdir layer
    gcc -static -Os -o layer/pause "$here/stand-ins/pause.c"
    # The default config of each containerd names its own version. That of Debian is 3.8.
    own=$("$cache/programs-$built/bin/containerd" config default | sed -n "s#.*/pause:\([0-9.]*\).*#\1#p")
    image pause "$(tag_of pause) $own 3.8" '"Entrypoint":["/pause"]'
    for program in kube-apiserver kube-controller-manager kube-scheduler; do
        add "usr/local/bin/$program" "$bin/$program"
        image "$program" "v$release"
    done
    for program in etcd etcdctl etcdutl; do add "usr/local/bin/$program" "$bin/$program"; done
    image etcd "$(tag_of etcd)"
    add_shell
    add coredns "$here/stand-ins/coredns"
    add real "$cache/addons/bin/coredns"
    image coredns/coredns "$(tag_of coredns)" '"Entrypoint":["/coredns"]'
    add_shell
    add usr/local/bin/kube-proxy "$here/stand-ins/kube-proxy"
    add real "$bin/kube-proxy"
    add_iptables
    image kube-proxy "v$release"
    add_shell
    image lab-network 1
    # Like the official image, it does not run as root.
    add usr/local/bin/haproxy "$services/usr/sbin/haproxy"
    image library/haproxy 3.2-alpine '"User":"99"'
}
stage_flannel() {
    rm -rf layer
    # The manifest and the tags are those that Quorate pins. flanneld itself is built from ../tools/node.
    version=$flannel
    folder=$(go mod download -json "github.com/flannel-io/flannel@$version" | sed -n 's/.*"Dir": "\(.*\)".*/\1/p')
    manifest=$folder/Documentation/kube-flannel.yml
    install -D -m 644 -t "$www/raw.githubusercontent.com/flannel-io/flannel/$version/Documentation" "$manifest"
    add_shell
    add_iptables
    for program in flanneld install-conf; do add "opt/bin/$program" "$bin/$program"; done
    image flannel-io/flannel "$version"
    add_shell
    add flannel "$here/stand-ins/flannel"
    image flannel-io/flannel-cni-plugin "$(sed -n 's/.*flannel-cni-plugin://p' "$manifest")"
}

# stage NAME [RELEASE]: it is done again if it, or a stage before it, has changed.
stage() {
    local mark="$cache/done/$1${2:+-$2}" began=$SECONDS status
    state=$({ echo "$state"; declare -f "stage_$1"; } | cksum)
    [ "$(cat "$mark" 2>/dev/null)" != "$state" ] || return 0
    printf 'Preparing: %s … ' "$*"
    set +e
    (set -e; "stage_$1") >"$build/$1.log" 2>&1 9>&-
    status=$?
    set -e
    if [ "$status" != 0 ]; then
        echo "failed. The end of $build/$1.log:"
        tail -n 15 "$build/$1.log"
        exit 1
    fi
    echo "$((SECONDS - began)) s"
    echo "$state" >"$mark"
}
state=''
for name in addons lists debian layers keys; do stage "$name"; done
state=$({ echo "$state"; uname -r; declare -f package; cat "$here"/stand-ins/*; } | cksum)
for name in settings sources; do stage "$name"; done
flannel=$(sed -n "s/^const flannelVersion = '\(.*\)';/\1/p" "$here/../../../src/design/site/images.ts")
state=$({ echo "$state $flannel"; cat "$here"/../tools/{kubernetes,node}/go.mod; } | cksum)
for release in "${releases[@]}"; do
    bin=$cache/programs-$release/bin
    for name in programs packages images; do stage "$name" "$release"; done
    [ "$release" != "$built" ] || for name in docker flannel; do stage "$name"; done
done
