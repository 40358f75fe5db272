import { isRunningCluster } from '../provenance/running-cluster.ts';
import type { Topology } from '../topology.ts';

/** The groups of `checks.serverTaints`. A `worker` is a server that also has that role. */
export type ServerRole = 'master' | 'worker' | 'etcd';

export function serverRoleOf(at: { controlPlane?: unknown; worker?: unknown }): ServerRole {
  return at.worker ? 'worker' : at.controlPlane ? 'master' : 'etcd';
}

/** Whether the text has the form of an entry of `node-taint`: `key=value:Effect`. */
export const isTaint = (text: string): boolean =>
  /^[\w./-]{1,317}(?:=[\w.-]{0,63})?:(?:NoSchedule|PreferNoSchedule|NoExecute)$/.test(text);

/**
 * The taints of the imported servers of k3s or RKE2 with a role. Undefined if the design decides,
 * as it does for a cluster that is planned or was installed from it.
 */
export function runningTaints(topology: Topology, role: ServerRole): string[] | undefined {
  if (!isRunningCluster(topology)) return undefined;
  const { serverTaints, changedKeys } = topology.checks;
  if (serverTaints !== undefined) return serverTaints[role]?.filter(isTaint) ?? [];
  // The servers are known to have other taints than the design would give them.
  return changedKeys?.includes('node-taint') ? [] : undefined;
}
