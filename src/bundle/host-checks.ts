import { groupBy } from '../design/model/group-by.ts';
import { sh, command, shellComments, hereDocument, script } from '../format/shell.ts';
import type { SiteHost } from '../design/site/site.ts';
import type { ExportContext, Exporter } from './exporter.ts';
import { markFile, servedPorts } from './host-mark.ts';
import { nodeProxyHosts } from './load-balancer/node-proxy.ts';
import { downloadCheckPath, downloadRolesOf } from './downloads/check-script.ts';
import { hostRequirementChecks } from './host-needs.ts';
import { cniManifestCommand } from './pod-network/pod-network.ts';

export const hostChecksPath = 'checks/hosts.sh';

/** `checks/hosts.sh`: asks every host whether it is ready for the installation, before step 1. */
export const hostChecksExporter: Exporter = {
  id: 'host-checks',
  title: { en: 'Host checks' },
  export: (context) => {
    if (context.site.hosts.length === 0) return { files: [], notes: [] };
    const content = hostChecksScript(context);
    return {
      files: [{ path: hostChecksPath, content, mode: 0o755, syntax: 'shell' }],
      notes: [],
    };
  },
};

/**
 * Returns the script that checks a host's requirements, ports and etcd disk. It prints one line,
 * and fails if it finds a problem.
 */
const remoteCheckScript = (context: ExportContext): string => `disk=$1
shift
problems= note=
wrong() { problems="$problems\${problems:+; }$*"; }
${hostRequirementChecks(context).join('\n')}
# The ports of a marked host are those of the cluster itself.
[ ! -s ${markFile} ] || set --
for port; do
    [ -z "$(ss -Hltn "sport = :$port")" ] || wrong "port $port is in use"
done
folder=/var/lib
[ ! -d /var/lib/etcd ] || folder=/var/lib/etcd
if [ "$disk" = yes ] && ! command -v fio >/dev/null; then
    file=$(mktemp "$folder/etcd-disk-test.XXXXXX")
    # The seconds for 1,000 writes are the milliseconds for one.
    time=$(LC_ALL=C dd if=/dev/zero of="$file" bs=2300 count=1000 oflag=dsync 2>&1 |
        awk '/ copied, / { printf "%.1f", $(NF - 3) }')
    rm -f "$file"
    note=", disk $time ms on average (install fio to measure the slowest writes)"
elif [ "$disk" = yes ]; then
    # The 99th percentile of fdatasync, in milliseconds.
    time=$(fio --output-format=json --name=etcd --directory="$folder" --rw=write --ioengine=sync \\
        --fdatasync=1 --size=22m --bs=2300 --unlink=1 </dev/null |
        awk -F" : " '/"sync" :/ { sync = 1 } sync && /"99.000000"/ { printf "%.1f", $2 / 1000000; exit }')
    note=", disk $time ms"
fi
if [ "$disk" = yes ]; then
    if [ -z "$time" ]; then
        wrong "the disk could not be measured"
    elif [ "\${time%.*}" -ge 10 ]; then
        wrong "the disk is too slow for etcd: $time ms instead of less than 10 ms"
    fi
fi
echo "\${problems:-ready$note}"
[ -z "$problems" ]
`;

/** Runs a command on several hosts in parallel, and continues if it fails on one. */
const askAll = './on --each --together --input';

const joinHostNames = (hosts: readonly SiteHost[]): string =>
  hosts.map(({ name }) => name).join(',');

function hostChecksScript(context: ExportContext): string {
  const { site, index, header } = context;
  const proxied = new Set(nodeProxyHosts(context));
  const groups = groupBy(site.hosts, (at) =>
    [
      at.etcd === undefined ? 'no' : 'yes',
      ...servedPorts(at, index.topology.cluster.apiServerPort, proxied.has(at)),
    ].join(' '),
  );
  const manifest =
    site.controlPlanes.length === 0 ? undefined : cniManifestCommand(index.topology.cluster);
  return script(
    [
      header,
      'hosts.sh: checks over ssh whether every host is ready for the installation, and prints one line ' +
        'for each: its name, address, clock, CPUs, memory, cgroups and free ports, and the speed of the disk for etcd, which takes up to a ' +
        'minute. Then it names the downloads that a host cannot reach. Fails if something is wrong. Saves the ssh keys of hosts that this machine does not know yet.',
    ],
    [
      'cd "$(dirname -- "$0")/.."',
      'failed=0',
      ...shellComments('check HOSTS DISK [PORT...]'),
      'check() {',
      '    hosts=$1',
      '    shift',
      hereDocument(`${askAll} "$hosts" "export host; sh -s -- $*"`, remoteCheckScript(context)),
      '}',
      ...Array.from(
        groups,
        ([needs, hosts]) => `${command('check', joinHostNames(hosts))} ${needs} || failed=1`,
      ),
      ...downloadCheckCommands(context),
      ...(manifest === undefined ? [] : [`${manifest} >/dev/null || failed=1`]),
      'exit "$failed"',
    ],
  );
}

/**
 * Returns the commands that run `checks/downloads.sh`, one for each group of hosts with the same
 * roles.
 */
function downloadCheckCommands(context: ExportContext): string[] {
  const byRoles = groupBy(context.site.hosts, (at) => downloadRolesOf(context, at).join(' '));
  return Array.from(byRoles, ([roles, hosts]) => {
    const remote = sh(`sh -s -- ${roles}`.trim());
    return `${askAll} ${sh(joinHostNames(hosts))} ${remote} <${downloadCheckPath} || failed=1`;
  });
}
