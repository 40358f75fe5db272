import { distributionTag } from '../../design/model/releases/installers.ts';
import { auditPolicyFile } from '../../design/site/api-server-settings.ts';
import { usesHttpProxy } from '../../design/site/proxy.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { sh } from '../../format/shell.ts';
import { unlessAuditPolicyExists } from '../shell/audit-policy.ts';
import { pipeStdinToHosts, runOnHosts, uploadHostFolders } from '../shell/remote.ts';
import { makeSecretsFolder } from './distribution.ts';
import { printKubeconfig, type ClusterNodes } from './nodes.ts';
import {
  rancherFolder,
  rancherSharedFiles,
  rancherUnit,
  type RancherId,
  type RancherMode,
} from './rancher.ts';
import type { Cluster } from '../../design/model/topology.ts';

export const rancherTokens = { server: ['token', 'agent-token'], agent: ['agent-token'] } as const;

export const makeRancherTokens = [
  makeSecretsFolder,
  ...rancherTokens.server.map(
    (name) => `[ -s private/${name} ] || (umask 077; openssl rand -hex 32 >private/${name})`,
  ),
];

/** Returns a command for a master that prints its kubeconfig, with the API endpoint as server. */
export function printRancherKubeconfig(id: RancherId, nodes: ClusterNodes): string {
  return printKubeconfig(nodes, `${rancherFolder(id)}/${id}.yaml`);
}

/**
 * Returns a command for a node that installs `source` from its uploaded bundle folder `$host` as
 * `path`.
 */
export function installUploadedFile(path: string, source = path): string {
  return `mkdir -p ${path.slice(0, path.lastIndexOf('/'))} && install -m 600 $host${source} ${path}`;
}

/** Returns the commands that give nodes their files and tokens. No token is part of a command line. */
export function copyNodeFiles(
  id: RancherId,
  nodes: ClusterNodes,
  mode: RancherMode,
  hosts: readonly SiteHost[],
): string[] {
  if (hosts.length === 0) return [];
  const folder = rancherFolder(id);
  const paths = [
    ...rancherSharedFiles(id, nodes, mode).map(({ path }) => path),
    `${folder}/config.yaml`,
  ];
  // Stops on a host where the installer has already run. A new token would make its next start
  // fail, and new files would overwrite its settings.
  const isUnused = `[ ! -d /var/lib/rancher/${id}/agent ] || { echo "${id} has run on $host already, so these commands must not replace its files"; exit 1; }`;
  return [
    runOnHosts(hosts, isUnused),
    uploadHostFolders(hosts),
    ...paths.map((path) => {
      const install = installUploadedFile(path);
      return runOnHosts(
        hosts,
        path === auditPolicyFile ? unlessAuditPolicyExists(install) : install,
      );
    }),
    ...rancherTokens[mode].map(
      (name) => `${pipeStdinToHosts(hosts, `umask 077; cat >${folder}/${name}`)} <private/${name}`,
    ),
  ];
}

/**
 * Returns a command for a node that installs and starts the service. It first tests for the last file
 * of `copyNodeFiles`, because a server without its config makes a cluster of its own.
 * @param joinUrl the command waits until a server responds there
 */
export function startRancherNode(
  id: RancherId,
  nodes: ClusterNodes,
  mode: RancherMode,
  joinUrl?: string,
): string {
  return rancherStartLines(id, nodes, { mode, joinUrl, folder: '$host' }).join(' && ');
}

/** The commands of {@link startRancherNode}. They download the project's script to `folder`. */
export function rancherStartLines(
  id: RancherId,
  { cluster }: ClusterNodes,
  { mode, joinUrl, folder }: { mode: RancherMode; joinUrl: string | undefined; folder: string },
): string[] {
  const unit = rancherUnit(id, mode);
  const version = sh(distributionTag(id, cluster.kubernetesVersion));
  const script = `${folder}/get-${id}.sh`;
  return [
    `ls ${rancherFolder(id)}/agent-token >/dev/null`,
    // `curl -k`, because the host does not have the cluster's CA yet. The request sends no secret.
    joinUrl !== undefined &&
      `timeout 600 sh -c "until curl -gksSf -m 5 -o /dev/null ${sh(`${joinUrl}/cacerts`)}; do sleep 5; done"`,
    ...exportProxyCommands(id, cluster, mode),
    `curl -sSfL https://get.${id}.io >${script}`,
    id === 'k3s'
      ? `INSTALL_K3S_VERSION=${version} sh ${script} ${mode}`
      : `INSTALL_RKE2_VERSION=${version} INSTALL_RKE2_TYPE=${mode} sh ${script} && systemctl enable --now ${unit}`,
  ].filter((each) => each !== false);
}

/**
 * Returns commands that export the HTTP proxy variables in a node's shell. Empty without a proxy.
 */
export function exportProxyCommands(id: RancherId, cluster: Cluster, mode: RancherMode): string[] {
  return usesHttpProxy(cluster)
    ? [`. /etc/default/${rancherUnit(id, mode)}`, 'export HTTP_PROXY HTTPS_PROXY NO_PROXY']
    : [];
}

/**
 * Returns the command that runs `k3s` or `rke2` on a node. RKE2 is installed in /opt if /usr/local
 * is read-only or a mount.
 */
export function rancherProgram(id: RancherId): string {
  return id === 'rke2' ? 'PATH=$PATH:/opt/rke2/bin rke2' : id;
}
