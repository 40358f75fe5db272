import type { Component, Host } from '../model/topology.ts';
import type { TopologyIndex } from './topology-index.ts';

/** Required hardware of a host. */
export interface Hardware {
  readonly cpus: number;
  readonly memoryGiB: number;
}

/**
 * Below these values, kubeadm refuses to install a master (constants ControlPlaneNumCPU and
 * ControlPlaneMem).
 */
export const kubeadmLeast = { cpus: 2, memoryMiB: 1700 } as const;

const MEBIBYTES = 1024;

/** Returns which of kubeadm's requirements for a master the host certainly does not meet. */
export function belowKubeadmMinimum(host: Host): ReturnType<typeof missingHardware> {
  const memoryGiB = kubeadmLeast.memoryMiB / MEBIBYTES;
  return missingHardware(host, { cpus: kubeadmLeast.cpus, memoryGiB });
}

/** Returns what the host certainly lacks. Unknown hardware counts as sufficient. */
export function missingHardware(
  { cpus, memoryGiB }: Host,
  needed: Hardware,
): 'cpus' | 'memory' | 'both' | undefined {
  const cpusShort = cpus !== undefined && cpus < needed.cpus;
  const memoryShort = memoryGiB !== undefined && memoryGiB < needed.memoryGiB;
  if (cpusShort) return memoryShort ? 'both' : 'cpus';
  return memoryShort ? 'memory' : undefined;
}

/** The hosts of some components, without duplicates, each with its first component. */
export function occupiedHosts<T extends Component>(
  index: TopologyIndex,
  components: readonly T[],
): readonly { readonly host: Host; readonly component: T }[] {
  const found = new Map<string, { host: Host; component: T }>();
  for (const component of components) {
    const host = index.hosts.get(component.host);
    if (host !== undefined && !found.has(host.id)) found.set(host.id, { host, component });
  }
  return [...found.values()];
}

/** Returns the hardware for a message, with GiB rounded to two decimals. */
export function hardwareOf({ name, cpus = 0, memoryGiB = 0 }: Host) {
  return { host: name, cpus, memory: Math.round(memoryGiB * 100) / 100 };
}
