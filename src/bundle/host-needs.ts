import { kubeadmLeast } from '../design/graph/hardware.ts';
import { isRecord } from '../design/model/values.ts';
import { firstMinorWithoutCgroupV1 } from '../design/model/releases/kubernetes.ts';
import type { Site, SiteHost } from '../design/site/site.ts';
import { assignment, sh } from '../format/shell.ts';
import type { ExportContext } from './exporter.ts';
import { interfaceLookupCommand } from './install-script/find-interface.ts';
import { nodeVersionTag } from './kubernetes/versions.ts';
import { importedHostFields } from './kubernetes/with-kept-fields.ts';
import { autoDetectsInterface, interfaceOf } from './load-balancer/keepalived.ts';
import { hasHolders } from '../design/model/schema/endpoint-traits.ts';

/**
 * Shell checks of the host requirements that the installation cannot provide. Each calls `wrong`
 * with the cause and its remedy. Step 0 runs them all, and install.sh repeats those that verify
 * that it is on the right host.
 */
export const hostNeeds = {
  name: [
    "name=$(uname -n | tr '[:upper:]' '[:lower:]')",
    '[ "$name" = "$host" ] || [ "${name%%.*}" = "$host" ] || [ "$name" = "${host%%.*}" ] ||',
    '    wrong "this is $name, but these files are for $host: correct the host name, or the name or address in the design"',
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
    '[ "$(timedatectl show -p NTPSynchronized --value)" = yes ] || wrong "the clock is not in sync"',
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
    '    grep -Eiqs "^[^#]*fail-?cgroupv1[=:] *false" /etc/default/kubelet /etc/sysconfig/kubelet /var/lib/kubelet/config.yaml ||',
    `    wrong "this host uses cgroup v1, which the kubelet refuses from 1.${firstMinorWithoutCgroupV1} on: boot it with systemd.unified_cgroup_hierarchy=1"`,
  ],
} as const satisfies Record<string, readonly string[]>;

/** Returns shell code that runs the `hostNeeds` checks that apply to the host named in `$host`. */
export function hostRequirementChecks(context: ExportContext): string[] {
  const shellIf = (condition: string, lines: readonly string[]): string[] => [
    `if ${condition}; then`,
    ...lines.map((line) => `    ${line}`),
    'fi',
  ];
  return [
    "address='' interface='' kubelet='' needs_cpus='' needs_memory=''",
    'case $host in',
    ...context.site.hosts.map(
      (at) => `    ${sh(at.name)}) ${requirementVariables(context, at).join(' ')} ;;`,
    ),
    'esac',
    ...hostNeeds.name,
    ...shellIf('[ -n "$address" ] && command -v ip >/dev/null', hostNeeds.address),
    ...shellIf('[ -n "$interface" ] && command -v ip >/dev/null', hostNeeds.interface),
    ...hostNeeds.clock,
    ...shellIf('[ -n "$needs_cpus" ]', hostNeeds.cpus),
    ...shellIf('[ -n "$needs_memory" ]', hostNeeds.memory),
    ...shellIf('[ "$kubelet" = cgroup2 ]', hostNeeds.cgroups),
  ];
}

function requirementVariables({ index, site }: ExportContext, at: SiteHost): string[] {
  const { cluster, endpoints } = index.topology;
  const node = at.controlPlane ?? at.worker;
  const holdsVip = endpoints.some(
    (each) =>
      hasHolders(each) && each.members.some((id) => index.components.get(id)?.host === at.host.id),
  );
  const takesV1 =
    Number(nodeVersionTag(cluster, node?.version).split('.')[1]) < firstMinorWithoutCgroupV1 ||
    cluster.kubeadm?.['KubeletConfiguration']?.['failCgroupV1'] === false;
  return Object.entries({
    address: at.address,
    interface: holdsVip && !autoDetectsInterface(index, at) ? interfaceOf(at) : undefined,
    kubelet: node && !takesV1 ? 'cgroup2' : undefined,
    needs_cpus: enforcesPreflightCheck(site, at, 'numcpu') ? 'yes' : undefined,
    needs_memory: enforcesPreflightCheck(site, at, 'mem') ? 'yes' : undefined,
  }).flatMap(([name, value]) => (value === undefined ? [] : assignment(name, value)));
}

/** Whether kubeadm enforces a preflight check for masters on a host. An imported host can turn it off. */
function enforcesPreflightCheck({ controlPlanes }: Site, at: SiteHost, check: string): boolean {
  if (at.controlPlane === undefined) return false;
  const kind = at === controlPlanes[0] ? 'InitConfiguration' : 'JoinConfiguration';
  const registration = importedHostFields(kind, at.host.kubeadm)['nodeRegistration'];
  const ignored = isRecord(registration) ? [registration['ignorePreflightErrors']].flat() : [];
  return !ignored.some(
    (name) => typeof name === 'string' && ['all', check].includes(name.toLowerCase()),
  );
}
