import type { Topology } from '../topology.ts';
import { isUnknown } from './unknown-facts.ts';

/**
 * Whether somebody has set the cluster up. An import of configs stores `checks.running`, and only the
 * user changes it. Files of 0.10.0 and earlier lack that field, and count by the traces of an import.
 */
export function isRunningCluster(topology: Topology): boolean {
  const { running, runningVersion, imported } = topology.checks;
  if (running !== undefined) return running;
  return (
    runningVersion !== undefined ||
    isUnknown(topology, 'etcd-quota') ||
    isUnknown(topology, 'other-files') ||
    // 0.9.0 also set `imported` in a list of hosts, once its questions were answered.
    (imported === true && isUnknown(topology, 'kubernetes-version'))
  );
}

/** Whether the cluster already runs the Kubernetes version of the design. */
export function runsPlannedVersion(topology: Topology): boolean {
  const { checks, cluster } = topology;
  return isRunningCluster(topology) && checks.runningVersion === cluster.kubernetesVersion;
}

/**
 * Whether a design seems to come from `import`, of a list or a diagram too. That decides which files
 * a new import may replace, and how a design is labelled, but never a verdict.
 */
export function isImportResult(topology: Topology): boolean {
  return topology.checks.runningVersion !== undefined || isUnknown(topology, 'kubernetes-version');
}

/** Whether the design counts as one for kubeadm only because its import named no installer. */
export function isInstallerAssumed(topology: Topology): boolean {
  return topology.cluster.installer === undefined && isImportResult(topology);
}
