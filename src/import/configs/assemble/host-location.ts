import type { HostFact } from '../facts.ts';
import type { Evidence } from './evidence.ts';

/**
 * Returns the fact that states a host's region, zone, rack or hypervisor. A node label wins over
 * other files. A conflicting value marks the design as incomplete, because the verdict depends on
 * it.
 * @param facts all facts of one host
 */
export function pickLocationFact(
  evidence: Evidence,
  facts: readonly HostFact[],
  kind: 'region' | 'zone' | 'rack' | 'hypervisor',
): HostFact | undefined {
  const stating = facts.filter((each) => each[kind] !== undefined);
  const taken = stating.find(({ isNode }) => isNode) ?? stating[0];
  const other = stating.find((each) => each[kind] !== taken?.[kind]);
  if (other !== undefined) {
    const { names, addresses } = evidence.machineOf(other.machine);
    evidence.leaveOut(other.at, 'location', names[0] ?? addresses[0]);
  }
  return taken;
}
