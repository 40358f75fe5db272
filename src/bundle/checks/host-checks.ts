import { groupBy } from '../../design/model/utils/group-by.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { proxyVariables } from '../../design/site/proxy.ts';
import {
  sh,
  assignment,
  command,
  exportVariables,
  shellComments,
  hereDocument,
  script,
} from '../../format/shell.ts';
import { joinFileLines } from '../../format/text.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { clusterNodesOf } from '../distribution-configs/distributions.ts';
import type { ExportContext, Exporter } from '../exporter.ts';
import { nodeProxyHosts } from '../load-balancer/node-proxy.ts';
import { downloadCheckPath } from '../downloads/check-script.ts';
import { hostNeeds, type NeedsOfHost } from './host-requirements.ts';
import { needsOfHost } from './select-host-requirements.ts';
import { cniManifestCommand } from '../pod-network/pod-network.ts';
import { splitIntoBatches } from '../runbook/step.ts';
import { downloadRolesOf } from '../../design/site/downloads.ts';

export const hostChecksPath = 'checks/hosts.sh';

/** `checks/hosts.sh`: asks every host whether it is ready for the installation, before step 1. */
export const hostChecksExporter: Exporter = {
  id: 'host-checks',
  title: { en: 'Host checks' },
  export: (context) => {
    const installsHosts = isPlainKubeadm(context.index.topology.cluster)
      ? context.site.hosts.length > 0
      : 'founder' in clusterNodesOf(context);
    if (!installsHosts) return { files: [], notes: [] };
    const content = hostChecksScript(context);
    return {
      files: [{ path: hostChecksPath, content, mode: 0o755, syntax: 'shell' }],
      notes: [],
    };
  },
};

const needAssignments = (needs: NeedsOfHost): string =>
  Object.entries(needs)
    .flatMap(([need, value]) => (value ? assignment(need, value === true ? 'yes' : value) : []))
    .join(' ');

/**
 * Returns the script that runs the `hostNeeds` of the host in `$host`. It prints a line for each
 * problem, or else “ready”. Its argument is the time on the operator's computer.
 */
function remoteCheckScript(context: ExportContext): string {
  const { index, site } = context;
  const proxied = new Set(nodeProxyHosts(context));
  const hosts = site.hosts.map((at) => ({ at, needs: needsOfHost(context, at, proxied.has(at)) }));
  const checks = Object.entries(hostNeeds).filter(([need]) =>
    hosts.some(({ needs }) => needs[need as keyof NeedsOfHost]),
  );
  return joinFileLines([
    'now=$1 failed=0',
    'wrong() { echo "$*"; failed=1; }',
    'warn() { echo "warning: $*"; }',
    ...exportVariables(proxyVariables(index, site)),
    `unset ${checks.map(([need]) => need).join(' ')}`,
    'case $host in',
    ...hosts.map(({ at, needs }) => `    ${sh(at.name)}) ${needAssignments(needs)} ;;`),
    'esac',
    'command -v ip >/dev/null || unset address interface',
    ...checks.flatMap(([need, lines]) => [
      `if [ -n "$${need}" ]; then`,
      ...lines.map((line) => `    ${line}`),
      'fi',
    ]),
    '[ "$failed" = 0 ] && echo ready',
  ]);
}

/** Runs a command on several hosts in parallel, and continues if it fails on one. */
const askAll = './on --each --together --input';

const joinHostNames = (hosts: readonly SiteHost[]): string =>
  hosts.map(({ name }) => name).join(',');

function hostChecksScript(context: ExportContext): string {
  const { site, index, header } = context;
  const batches = splitIntoBatches(site.hosts).map(joinHostNames);
  return script(
    [
      header,
      'hosts.sh: checks over ssh whether every host is ready for the installation. Prints a line for each ' +
        'problem, and fails unless all are warnings. Saves the ssh keys of hosts that this machine does not know yet.',
    ],
    [
      'cd "$(dirname -- "$0")/.."',
      'failed=0',
      'check() {',
      hereDocument(
        `${askAll} "$1" "export host; sh -s -- $(date +%s)"`,
        remoteCheckScript(context),
      ),
      '}',
      ...shellComments('A calling script that sets ON_REPORTS checks the logins itself.'),
      'explain() { failed=1; [ -n "${ON_REPORTS:-}" ] || ./on --each --together "$1" --login >/dev/null || :; }',
      command('set', '--', ...batches),
      'for hosts; do check "$hosts" || explain "$hosts"; done',
      ...(isPlainKubeadm(index.topology.cluster) ? downloadCheckCommands(context) : []),
      'exit "$failed"',
    ],
  );
}

/**
 * Returns the commands that run `checks/downloads.sh`, one for each group of hosts with the same
 * roles, and the one that fetches the manifest of the pod network.
 */
function downloadCheckCommands(context: ExportContext): string[] {
  const byRoles = groupBy(context.site.hosts, (at) => downloadRolesOf(context.index, at).join(' '));
  const onHosts = Array.from(byRoles, ([roles, hosts]) => {
    const remote = sh(`sh -s -- ${roles}`.trim());
    return `${askAll} ${sh(joinHostNames(hosts))} ${remote} <${downloadCheckPath} || failed=1`;
  });
  const manifest = cniManifestCommand(context.index.topology.cluster);
  if (manifest === undefined || context.site.controlPlanes.length === 0) return onHosts;
  return [...onHosts, `${manifest} >/dev/null || failed=1`];
}
