import { command, sh } from '../../format/shell.ts';
import { isTree } from '../../design/model/kubeadm-fields.ts';
import { plainPath } from '../../design/site/extra-volumes.ts';
import { downloading } from './downloading.ts';
import { dnfInstall, withEditedSource } from './package-source.ts';
import { kubectl, onHost, retry } from './remote.ts';
import type { SiteHost } from '../../design/site/site-host.ts';

/** Commands for the nodes of a cluster, which the runbook and the plan of a change share. */

/**
 * Moves all pods off a node. Run it while the API server of a master is up, because the kubelet
 * there asks only this one which pods to end. A pod that must not move yet ends it after a while.
 */
export function drain(node: string): string {
  return `${kubectl} drain --ignore-daemonsets --delete-emptydir-data --timeout=10m ${node}`;
}

/** Removes a worker only after its pods run elsewhere. */
export function removeWorker(master: SiteHost, at: SiteHost): string {
  const leave = onHost(master, `${drain(at.name)} && ${kubectl} delete node ${at.name}`);
  return `${leave} && ${resetNode(at, at.etcd !== undefined)}`;
}

/**
 * Removes what kubeadm has made of a host. It also empties `/var/lib/etcd`, even if etcd is external.
 * @param hasService whether the host has an etcd member that systemd runs, which must keep its data
 */
export function resetNode(at: SiteHost, hasService = false): string {
  return onHost(at, `kubeadm reset -f${hasService ? ' --skip-phases=remove-etcd-member' : ''}`);
}

/** Waits until nodes are Ready. A node that has just joined is not listed at first. */
export function untilNodesReady(master: SiteHost, nodes: readonly SiteHost[]): string {
  const names = nodes.map(({ name }) => `node/${name}`).join(' ');
  return retry(onHost(master, `${kubectl} wait --for=condition=Ready --timeout=10s ${names}`));
}

/** Waits until every node of the cluster is Ready. */
export function untilAllReady(master: SiteHost): string {
  return retry(onHost(master, `${kubectl} wait --for=condition=Ready --timeout=10s nodes --all`));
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
export interface KubernetesPackages {
  /** The part of the repository's address: major and minor version. */
  readonly minor: string;
  /** The packages of this version, as a pattern. */
  readonly version: string;
  /** Whether the hosts download them through a proxy. */
  readonly proxied?: boolean;
}

export function packagesOf(release: string): KubernetesPackages {
  const [major, middle, patch] = release.split('.');
  const minor = `${major}.${middle}`;
  return { minor, version: patch === undefined ? `${minor}.*` : `${release}-*` };
}

function install(
  at: SiteHost,
  { minor, version, proxied = false }: KubernetesPackages,
  ...programs: readonly string[]
): string {
  const named = (joint: string): string[] => programs.map((name) => `${name}${joint}${version}`);
  const get = withEditedSource(`s#/v1\\.[0-9]+/#/v${minor}/#`, {
    apt: `apt-get update && ${command('apt-get', 'install', '-y', '--allow-change-held-packages', ...named('='))}`,
    dnf: `${dnfInstall} --refresh ${named('-').map(sh).join(' ')}`,
  });
  return onHost(at, downloading(get, proxied));
}

/**
 * Returns `--patches` with the folder that an import kept. Without it, kubeadm writes manifests that
 * lack the patches.
 */
export function patchesFlag({ host }: SiteHost): string {
  const folder = Object.values(host.kubeadm ?? {})
    .map(({ patches }) => (isTree(patches) ? patches['directory'] : undefined))
    .find((each) => typeof each === 'string' && plainPath.test(each));
  return folder === undefined ? '' : ` --patches ${String(folder)}`;
}

/** Upgrades the control plane, one master after the other. */
export function upgradeMasters(
  masters: readonly SiteHost[],
  packages: KubernetesPackages,
): readonly string[] {
  return masters.flatMap((at, place) => [
    install(at, packages, 'kubeadm'),
    onHost(
      at,
      place === 0
        ? `kubeadm upgrade apply --yes${patchesFlag(at)} "$(kubeadm version -o short)"`
        : `kubeadm upgrade node${patchesFlag(at)}`,
    ),
  ]);
}

/** Upgrades the kubelets of nodes whose control plane is upgraded already, one after the other. */
export function upgradeKubelets(
  master: SiteHost,
  nodes: readonly SiteHost[],
  packages: KubernetesPackages,
): readonly string[] {
  return nodes.flatMap((at) => [
    onHost(master, drain(at.name)),
    ...(at.controlPlane === undefined
      ? [install(at, packages, 'kubeadm'), onHost(at, `kubeadm upgrade node${patchesFlag(at)}`)]
      : []),
    install(at, packages, 'kubelet', 'kubectl'),
    onHost(at, 'systemctl daemon-reload && systemctl restart kubelet'),
    onHost(
      master,
      `${kubectl} wait --for=condition=Ready --timeout=10m node/${at.name} && ${kubectl} uncordon ${at.name}`,
    ),
  ]);
}
