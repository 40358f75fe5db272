import { resetNode, untilNodesReady } from './nodes.ts';
import { learnerWarnings } from './programs.ts';
import {
  joinThrough,
  kubectl,
  findMemberId,
  onHost,
  retry,
  stackedEtcdctl,
  installTogether,
  together,
} from './remote.ts';
import { urlHost, type SiteHost } from '../../design/site/site.ts';
import { commands, type StepCommands, type StepText } from './step.ts';

export interface Join {
  readonly at: SiteHost;
  /** A master that runs. */
  readonly through: SiteHost;
  /** What the host has of etcd: a member that kubeadm runs, one that systemd runs, or none. */
  readonly etcd: 'pod' | 'service' | 'none';
  /** Of the bundle, ending with `/`. */
  readonly folder?: string;
}

/** How a host becomes a master or worker: in the installation, a replacement and a plan. */
export function joinNode({
  at,
  through,
  etcd,
  folder,
}: Join): Record<'run' | 'check' | 'undo', (StepText | StepCommands)[]> {
  const role = at.controlPlane === undefined ? 'worker' : 'master';
  const etcdctl = stackedEtcdctl(through);
  const masters = `${kubectl} get nodes -l node-role.kubernetes.io/control-plane -o name`;
  const votes = `${etcdctl} member list | grep ", started, ${at.name}, .*, false$"`;
  // A member that never started has no name yet.
  const peerUrl = `https://${urlHost(at.address ?? at.name)}:2380`;
  const leaves = `${findMemberId(etcdctl, peerUrl)} && { [ -z "$id" ] || ${etcdctl} member remove "$id"; }`;
  return {
    run: [
      ...(etcd === 'pod' ? [{ text: learnerWarnings }] : []),
      joinCommands([at], through, folder),
    ],
    check: [
      commands(
        untilNodesReady(through, [at]),
        ...(role === 'master' ? [onHost(through, `${masters} | grep -x node/${at.name}`)] : []),
        ...(etcd === 'pod' ? [retry(onHost(through, votes))] : []),
      ),
    ],
    undo: [
      commands(
        resetNode(at, etcd === 'service'),
        onHost(through, `${kubectl} delete node --ignore-not-found ${at.name}`),
        ...(etcd === 'pod' ? [onHost(through, leaves)] : []),
      ),
    ],
  };
}

/**
 * Installs the files of hosts, and joins them at once. etcd takes one new member at a time, so only
 * workers may be several.
 */
export function joinCommands(
  hosts: readonly SiteHost[],
  through: SiteHost,
  folder?: string,
): StepCommands {
  const role = hosts.some((at) => at.controlPlane !== undefined) ? 'master' : 'worker';
  const [only, ...more] = hosts;
  const name = only !== undefined && more.length === 0 ? only.name : '$host';
  return commands(
    ...installTogether(hosts, folder),
    joinThrough(through, hosts, role),
    // install.sh detects whether anything changes after the join.
    together(hosts, `./${name}/install.sh`),
  );
}
