import { apiServerHasEnded, stopApiServer, stoppedManifests } from './restart.ts';
import {
  removeRunningMember,
  withEtcdctl,
  waitForMemberStart,
  type RunningMember,
} from '../shell/etcd-members.ts';
import { resetNode, waitForNodesReady, deleteNode } from '../shell/nodes.ts';
import { learnerWarnings } from '../shell/programs.ts';
import {
  kubeadmJoinPipeline,
  kubectl,
  onHost,
  installInParallel,
  runOnHosts,
  retryCommand,
} from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { stepCommands, type StepCommands, type StepText } from '../shell/step.ts';
import { etcdFolderOf } from '../shell/etcd-folder.ts';

export interface Join {
  readonly at: SiteHost;
  /** A running master, which provides the join token. */
  readonly through: SiteHost;
  /** How etcd runs on the host: as a static pod of kubeadm, as a systemd service, or not at all. */
  readonly etcd: 'pod' | 'service' | 'none';
  /** The bundle's folder, ending with `/`. */
  readonly folder?: string;
}

/**
 * Returns the commands that join a host to the cluster as a master or worker, with their check and
 * rollback.
 */
export function joinNode({
  at,
  through,
  etcd,
  folder,
}: Join): Record<'run' | 'check' | 'undo', (StepText | StepCommands)[]> {
  const role = at.controlPlane === undefined ? 'worker' : 'master';
  const masters = `${kubectl} get nodes -l node-role.kubernetes.io/control-plane -o name`;
  const stackedMember = (host: SiteHost): RunningMember => ({
    at: host,
    name: host.name,
    runs: 'pod',
  });
  return {
    run: [
      ...(etcd === 'pod' ? [{ text: learnerWarnings }] : []),
      installAndJoinNodes([at], through, folder),
    ],
    check: [
      stepCommands(
        waitForNodesReady(through, [at]),
        ...(role === 'master' ? [onHost(through, `${masters} | grep -x node/${at.name}`)] : []),
      ),
      ...(etcd === 'pod'
        ? [withEtcdctl(stackedMember(through), waitForMemberStart(stackedMember(at)))]
        : []),
    ],
    undo: [
      // The member leaves while it still votes. After a reset, the other of two members would have
      // no quorum to remove it. Its API server stops first, because it would fail all requests.
      ...(etcd === 'pod'
        ? [
            stepCommands(
              onHost(
                at,
                `[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || { ${stopApiServer(at)} && ${apiServerHasEnded} && rm -r ${stoppedManifests}; }`,
              ),
            ),
            ...removeRunningMember(stackedMember(at), stackedMember(through)).filter(
              (item) => 'commands' in item,
            ),
            // With this file, `kubeadm reset` would wait for the API server that has just stopped.
            stepCommands(onHost(at, 'rm -f /etc/kubernetes/admin.conf')),
          ]
        : []),
      stepCommands(
        resetNode(at, etcd !== 'none'),
        ...(etcd === 'pod' ? [onHost(at, `rm -rf ${etcdFolderOf(at)}/member`)] : []),
        retryCommand(deleteNode(through, at)),
      ),
    ],
  };
}

/**
 * Returns commands that install the files of `hosts` and join them in parallel. Pass several hosts
 * only if they are workers, because etcd adds one member at a time.
 */
export function installAndJoinNodes(
  hosts: readonly SiteHost[],
  through: SiteHost,
  folder?: string,
): StepCommands {
  const role = hosts.some((at) => at.controlPlane !== undefined) ? 'master' : 'worker';
  const [only, ...more] = hosts;
  const name = only !== undefined && more.length === 0 ? only.name : '$host';
  return stepCommands(
    ...installInParallel(hosts, folder),
    kubeadmJoinPipeline(through, hosts, role),
    // Runs install.sh again for changes that apply only after the join, such as in `/etc/hosts`.
    runOnHosts(hosts, `./${name}/install.sh`),
  );
}
