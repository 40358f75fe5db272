import { canAddressMove } from '../model/environment.ts';
import { statedIndex } from './stated.ts';
import type { TopologyIndex } from './topology-index.ts';
import {
  holderAddress,
  holdersOf,
  holdersOutsideSubnet,
  subnetOf,
  virtualIps,
  type VirtualIp,
} from './virtual-ips.ts';

/** An answer of the user that rules out a VIP. */
export type VipObstacle = 'cloud' | 'subnets';

/** Whether the design says that the holders are in different subnets, so that no address helps. */
export function spansSubnets(index: TopologyIndex, vip: VirtualIp): boolean {
  const anyAddress = { ...vip, address: '' };
  const strays = holdersOutsideSubnet(index, anyAddress);
  if (!strays.some(({ subnet }) => subnet.declared)) return false;
  // A subnet without a network is the answer that zones share none.
  if (index.topology.network.hostSubnets.some(({ cidr, stretched }) => cidr === '' && !stretched))
    return true;
  const subnets = holdersOf(index, vip).flatMap(
    (host) => subnetOf(index, holderAddress(index, anyAddress, host) ?? '') ?? [],
  );
  // An address in none of the design's subnets more likely has a typing error.
  return subnets.every(({ declared }) => declared);
}

/** Why a VIP of the design cannot work. Undefined if nothing that the user said is against it. */
export function vipObstacleOf(index: TopologyIndex, vip: VirtualIp): VipObstacle | undefined {
  if (canAddressMove(index.topology.cluster) === false) return 'cloud';
  return spansSubnets(statedIndex(index), vip) ? 'subnets' : undefined;
}

/** Whether a change brings a VIP that an answer of the user rules out. */
export function addsRuledOutVip(before: TopologyIndex, after: TopologyIndex): boolean {
  return virtualIps(after).some(
    (vip) => !before.endpoints.has(vip.id) && vipObstacleOf(after, vip) !== undefined,
  );
}
