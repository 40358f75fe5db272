import { kubeadmLeast } from '../../design/graph/hardware.ts';
import { firstMinorWithoutCgroupV1 } from '../../design/model/releases/kubernetes.ts';
import { markFile } from '../install-script/host-mark.ts';
import { interfaceLookupCommand } from '../install-script/find-interface.ts';

export const nodeModules = ['overlay', 'br_netfilter'];

/** The dnf package with the modules that small images of RHEL 10 lack, as shell code. */
export const modulesPackage = 'kernel-modules-extra-$(uname -r)';

/** kubeadm backdates its certificates by this much, so a clock that is further off can reject them. */
const mostClockSeconds = 300;

/**
 * Shell checks of the host requirements that the installation cannot provide. Each calls `wrong`
 * with the cause and its remedy, or `warn` if the installation works anyway. `checks/hosts.sh` runs
 * them in this order, and install.sh repeats those that verify that it is on the right host. The
 * README of “Config files” lists them, in the words of `describe-host-needs.ts`.
 */
export const hostNeeds = {
  name: [
    "name=$(uname -n | tr '[:upper:]' '[:lower:]')",
    '[ "$name" = "$host" ] || [ "${name%%.*}" = "$host" ] || [ "$name" = "${host%%.*}" ] ||',
    '    wrong "this is $name, but these files are for $host: check its name and address in the design. Only if this is the right host, run hostnamectl set-hostname $host there"',
  ],
  address: [
    '[ -n "$(ip -o address show to "$address")" ] ||',
    '    wrong "this host does not have the address $address: correct it in the design"',
  ],
  interface: [
    'ip link show dev "$interface" >/dev/null 2>&1 ||',
    `    wrong "this host has no network interface $interface: correct it in the design. Its address is on $(${interfaceLookupCommand('"${address:-0}"')})"`,
  ],
  clock: [
    'if [ "$(timedatectl show -p NTPSynchronized --value 2>/dev/null)" != yes ]; then',
    '    apart=$(($(date +%s) - now))',
    `    if [ "\${apart#-}" -gt ${mostClockSeconds} ]; then`,
    '        wrong "the clock is not in sync, and differs from yours by ${apart#-} s, so new certificates can be rejected: start chrony or systemd-timesyncd"',
    '    else',
    '        warn "the clock is not in sync, so it will drift: start chrony or systemd-timesyncd"',
    '    fi',
    'fi',
  ],
  cpus: [
    `[ "$(nproc)" -ge ${kubeadmLeast.cpus} ] || wrong "this master has $(nproc) CPU, but kubeadm needs ${kubeadmLeast.cpus}"`,
  ],
  memory: [
    `memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)`,
    `[ "$memory" -ge ${kubeadmLeast.memoryMiB} ] || wrong "this master has $memory MiB of memory, but kubeadm needs ${kubeadmLeast.memoryMiB}"`,
  ],
  cgroups: [
    '[ -e /sys/fs/cgroup/cgroup.controllers ] ||',
    '    grep -Eiqs "^[^#]*fail-?cgroupv1[=:] *false" /etc/default/kubelet /etc/sysconfig/kubelet /var/lib/kubelet/config.yaml /etc/rancher/*/config.yaml.d/* ||',
    `    wrong "this host uses cgroup v1, which the kubelet refuses from 1.${firstMinorWithoutCgroupV1} on: boot it with systemd.unified_cgroup_hierarchy=1"`,
  ],
  // `$modules` is `installable` if install.sh adds their package, and `present` if nothing does.
  modules: [
    `package=${modulesPackage} lacking=`,
    `for module in ${nodeModules.join(' ')}; do`,
    '    if [ "$modules" = present ] && [ -d "/sys/module/$module" ]; then continue; fi',
    '    ! command -v modprobe >/dev/null || modprobe -qn "$module" || lacking="$lacking $module"',
    'done',
    'if [ -n "$lacking" ]; then',
    '    lacking="the running kernel lacks modules for pods (${lacking# })"',
    '    if command -v apt-get >/dev/null || ! command -v dnf >/dev/null; then',
    '        wrong "$lacking: install them, or boot a kernel that has them"',
    '    elif [ -z "$(timeout 300 dnf repoquery -q -y "$package" </dev/null)" ]; then',
    `        wrong "$lacking, and dnf does not find $package: run 'dnf upgrade -y && dnf install -y kernel-modules-extra', and reboot"`,
    '    elif [ "$modules" = present ]; then',
    `        wrong "$lacking: run 'dnf install -y $package'"`,
    '    fi',
    'fi',
  ],
  curl: [
    'command -v curl >/dev/null || wrong "curl is missing, which downloads the installer: install it"',
  ],
  ports: [
    '# The ports of a marked host are those of the cluster itself.',
    `[ ! -s ${markFile} ] || ports=`,
    'for port in $ports; do',
    '    [ -z "$(ss -Hltn "sport = :$port")" ] || wrong "port $port is in use"',
    'done',
  ],
  // `$disk` is the data folder of etcd, which need not exist yet.
  disk: [
    'folder=$disk',
    'until [ -d "$folder/" ]; do folder=${folder%/*}; done',
    'file=$(mktemp "$folder/etcd-disk-test.XXXXXX")',
    '# The seconds for 1,000 writes are the milliseconds for one.',
    'said=$(LC_ALL=C timeout 10 dd if=/dev/zero of="$file" bs=2300 count=1000 oflag=dsync 2>&1)',
    'case $? in',
    '    0) ;;',
    '    124) warn "the disk is slow for etcd, with more than 10 ms for a write on average, so the API can stall: use a faster disk for $disk" ;;',
    '    *) wrong "etcd cannot write to $folder: $(echo "$said" | head -n 1)" ;;',
    'esac',
    'rm -f "$file"',
  ],
} as const satisfies Record<string, readonly string[]>;

/** The checks that apply to a host. Each finds its value in the shell variable of its name. */
export type NeedsOfHost = {
  readonly [Need in keyof typeof hostNeeds]?: string | boolean | undefined;
};
