import type { Topology } from '../topology.ts';
import { isUnknown } from './unknown-facts.ts';

/** Whether somebody has set the cluster up. An import of configs says so, and only the user changes it. */
export function isRunningCluster({ checks }: Topology): boolean {
  return checks.running === true;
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
