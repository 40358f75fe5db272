import type { Host } from '../model/topology.ts';
import type { TopologyIndex } from './topology-index.ts';
import { vipHostsByPriority, type VirtualIp } from './virtual-ips.ts';

/** The holders of a VIP whose VLAN IDs differ. */
export interface VlanSplit {
  readonly ids: readonly number[];
  readonly hosts: readonly Host[];
  /** Those on another VLAN than the first holder. */
  readonly strays: readonly Host[];
  /** Whether the user has answered that the VLANs are separate networks. */
  readonly isCertain: boolean;
}

/** Undefined if the holders have at most one VLAN ID, or the user has said that theirs are bridged. */
export function vlanSplitOf(index: TopologyIndex, vip: VirtualIp): VlanSplit | undefined {
  const hosts = vipHostsByPriority(index, vip).filter(({ vlan }) => vlan !== undefined);
  const ids = [...new Set(hosts.map(({ vlan }) => vlan!))];
  const { bridgedVlans } = index.topology.checks;
  if (ids.length < 2 || ids.every((id) => bridgedVlans?.includes(id))) return undefined;
  const strays = hosts.filter(({ vlan }) => vlan !== ids[0]);
  return { ids, hosts, strays, isCertain: bridgedVlans?.length === 0 };
}
