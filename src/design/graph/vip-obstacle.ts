import { supportsFloatingVip } from '../model/network/environment.ts';
import { shareLayer2 } from './segments.ts';
import { indexWithoutAssumptions } from './stated.ts';
import type { TopologyIndex } from './topology-index.ts';
import {
  hostOrNeighbourAddress,
  vipHostsOf,
  sitesOfVip,
  subnetOf,
  virtualIps,
  type VirtualIp,
} from './virtual-ips.ts';
import { vipHostsOutsideSubnet } from './vip-subnets.ts';

/** Why a VIP cannot work: the cloud does not allow it, or its hosts are in different subnets. */
export type VipObstacle = 'cloud' | 'subnets';

/**
 * Whether the hosts of a VIP are known to be in different subnets, so that no VIP address could
 * work.
 */
export function spansSubnets(index: TopologyIndex, vip: VirtualIp): boolean {
  if (shareLayer2(index, sitesOfVip(index, vip)) === false) return true;
  const anyAddress = { ...vip, address: '' };
  const strays = vipHostsOutsideSubnet(index, anyAddress);
  if (!strays.some(({ subnet }) => subnet.declared)) return false;
  // Certain if a subnet has an empty `cidr`, which records the user's answer that the zones share
  // no subnet.
  if (index.topology.network.hostSubnets.some(({ cidr }) => cidr === '')) return true;
  const subnets = vipHostsOf(index, vip).flatMap(
    (host) => subnetOf(index, hostOrNeighbourAddress(index, anyAddress, host) ?? '') ?? [],
  );
  // Require that all these subnets are declared. An address outside them is more likely a typo than
  // proof of another subnet.
  return subnets.every(({ declared }) => declared);
}

/** Returns why a VIP cannot work, or undefined. Values that Quorate only assumed are ignored. */
export function vipObstacleOf(index: TopologyIndex, vip: VirtualIp): VipObstacle | undefined {
  if (supportsFloatingVip(index.topology.cluster) === false) return 'cloud';
  return spansSubnets(indexWithoutAssumptions(index), vip) ? 'subnets' : undefined;
}

/** Whether a change adds a VIP that cannot work with the user's cloud or subnets. */
export function addsRuledOutVip(before: TopologyIndex, after: TopologyIndex): boolean {
  return virtualIps(after).some(
    (vip) => !before.endpoints.has(vip.id) && vipObstacleOf(after, vip) !== undefined,
  );
}
