import { sh } from '../../format/shell.ts';
import { kubeVipManifest, kubectl, onHost, retryCommand } from './remote.ts';
import type { SiteHost } from '../../design/site/site-host.ts';

/** Commands for the nodes of a cluster, which the runbook and the plan of a change share. */

/**
 * Moves all pods off a node. Run it while the API server of a master is up, because the kubelet
 * there asks only this one which pods to end. A pod that must not move yet ends it after a while.
 */
export function drainNode(node: string): string {
  return `${kubectl} drain --ignore-daemonsets --delete-emptydir-data --timeout=10m ${node}`;
}

/** Takes a node off the list of the cluster, unless it is gone already. */
export function deleteNode(master: SiteHost, { name }: SiteHost): string {
  return onHost(master, `${kubectl} delete node --ignore-not-found ${name}`);
}

const listed = (nodes: readonly SiteHost[]): string =>
  `nodes=$(${kubectl} get nodes --ignore-not-found -o name ${nodes.map(({ name }) => name).join(' ')})`;

/** Like {@link deleteNode}, but only after the pods of the node run elsewhere. */
export function drainAndDelete(master: SiteHost, at: SiteHost): string {
  const empty = onHost(master, `${listed([at])} && { [ -z "$nodes" ] || ${drainNode(at.name)}; }`);
  return `${empty} && ${deleteNode(master, at)}`;
}

/** Fails while the cluster lists one of the nodes. */
export function nodesAbsentCheck(master: SiteHost, nodes: readonly SiteHost[]): string {
  return retryCommand(onHost(master, `${listed(nodes)} && echo "$nodes" && [ -z "$nodes" ]`));
}

/** Removes a worker only after its pods run elsewhere. */
export function removeWorker(master: SiteHost, at: SiteHost): string {
  return `${drainAndDelete(master, at)} && ${resetNode(at, at.etcd !== undefined)}`;
}

const endKubeVip = 'crictl ps --quiet --name "^kube-vip$" | xargs -r crictl stop --timeout 30';

/** Restarts the static pod of kube-vip, if the master has one. It reads `admin.conf` only at its start. */
export const restartKubeVipPod = `[ ! -e ${kubeVipManifest} ] || ${endKubeVip}`;

/** Lets kube-vip release the VIP. `kubeadm reset` would kill it, and leave the address on the host. */
const removeKubeVipPod = `if [ -e ${kubeVipManifest} ]; then rm ${kubeVipManifest}; ${endKubeVip}; fi`;

/**
 * Removes what kubeadm has made of a host. It also empties `/var/lib/etcd`, even if etcd is external.
 * @param hasService whether the host has an etcd member that systemd runs, which must keep its data
 */
export function resetNode(at: SiteHost, hasService = false): string {
  const reset = `kubeadm reset -f${hasService ? ' --skip-phases=remove-etcd-member' : ''}`;
  return onHost(at, at.mayRunKubeVip === true ? `${removeKubeVipPod}; ${reset}` : reset);
}

/** Waits until nodes are Ready. A node that has just joined is not listed at first. */
export function untilNodesReady(master: SiteHost, nodes: readonly SiteHost[]): string {
  const names = nodes.map(({ name }) => `node/${name}`).join(' ');
  return retryCommand(
    onHost(master, `${kubectl} wait --for=condition=Ready --timeout=10s ${names}`),
  );
}

/** Waits until every node of the cluster is Ready. */
export function untilAllReady(master: SiteHost): string {
  return retryCommand(
    onHost(master, `${kubectl} wait --for=condition=Ready --timeout=10s nodes --all`),
  );
}

/**
 * One line that runs a command on every worker that the cluster lists, because a design need not
 * have all workers. Names the hosts on which it fails, and then fails, too.
 */
export function onEveryWorker(master: SiteHost, remote: string): string {
  // The first address only, because a host with IPv4 and IPv6 has two.
  const addresses = `{range .items[*]}{.status.addresses[?(@.type==\\"InternalIP\\")].address}{\\"\\\\n\\"}{end}`;
  const list = `all=$(${kubectl} get nodes -l "!node-role.kubernetes.io/control-plane" -o jsonpath="${addresses}") && echo "$all" | cut -d" " -f1 | paste -sd, -`;
  return `workers=$(${onHost(master, list)}) && { [ -z "$workers" ] || ./on --each "$workers" ${sh(remote)}; }`;
}

/** A Kubernetes version as the package repositories name it. */
export function packagesOf(release: string): {
  /** The part of the repository's address: major and minor version. */
  readonly minor: string;
  /** The packages of this version, as a pattern. */
  readonly version: string;
} {
  const [major, middle, patch] = release.split('.');
  const minor = `${major}.${middle}`;
  return { minor, version: patch === undefined ? `${minor}.*` : `${release}-*` };
}
