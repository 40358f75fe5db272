import { withEtcd, untilStarted, removeMember, type RunningMember } from './etcd-members.ts';
import { resetNode, untilNodesReady, deleteNode } from './nodes.ts';
import { learnerWarnings } from './programs.ts';
import {
  joinThrough,
  kubectl,
  onHost,
  installTogether,
  runOnHosts,
  retryCommand,
} from './remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { stepCommands, type StepCommands, type StepText } from './step.ts';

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
  const masters = `${kubectl} get nodes -l node-role.kubernetes.io/control-plane -o name`;
  const pod = (host: SiteHost): RunningMember => ({ at: host, name: host.name, runs: 'pod' });
  return {
    run: [
      ...(etcd === 'pod' ? [{ text: learnerWarnings }] : []),
      joinCommands([at], through, folder),
    ],
    check: [
      stepCommands(
        untilNodesReady(through, [at]),
        ...(role === 'master' ? [onHost(through, `${masters} | grep -x node/${at.name}`)] : []),
      ),
      ...(etcd === 'pod' ? [withEtcd(pod(through), untilStarted(pod(at)))] : []),
    ],
    undo: [
      stepCommands(resetNode(at, etcd === 'service'), retryCommand(deleteNode(through, at))),
      ...(etcd === 'pod' ? [removeMember(pod(through), pod(at))] : []),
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
  return stepCommands(
    ...installTogether(hosts, folder),
    joinThrough(through, hosts, role),
    // install.sh detects whether anything changes after the join.
    runOnHosts(hosts, `./${name}/install.sh`),
  );
}
