import { apiNameOf, clientAddressOf, endpointTargetOf } from '../../graph/endpoint-target.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import { vipObstacleOf } from '../../graph/vip-obstacle.ts';
import { vipHostsOf, subnetOf } from '../../graph/virtual-ips.ts';
import { canonicalIp } from '../../model/network/ip.ts';
import { isUnknown } from '../../model/provenance/unknown-facts.ts';
import { DesignDraft } from '../draft.ts';
import { firstFreeAddress } from '../parts/proposed-addresses.ts';

/**
 * Moves the address that clients use from a load balancer's host to the new VIP, and proposes
 * another one for the host. Certificates and kubeconfigs then stay valid. Does nothing if the host
 * has another role, because nodes and etcd members are identified by their addresses.
 *
 * @param before the design without the VIP
 */
export function moveApiAddressToVip(draft: DesignDraft, before: TopologyIndex): void {
  const vip = endpointTargetOf(draft.index);
  if (vip?.kind !== 'vip' || before.endpoints.has(vip.id)) return;
  if (vipObstacleOf(draft.index, vip) !== undefined || mayHaveUnlistedVip(before)) return;
  const address = clientAddressOf(before);
  const isClientAddress = (each: string): boolean => canonicalIp(each) === address;
  const host = vipHostsOf(draft.index, vip).find(({ addresses }) =>
    addresses.some(isClientAddress),
  );
  if (host === undefined || hasOtherRole(draft.index, host.id)) return;
  draft.patch('endpoints', vip.id, { address });
  const free = firstFreeAddress(draft.index, subnetOf(before, address)?.cidr ?? '', before) ?? [];
  const patch = {
    addresses: host.addresses.flatMap((each) => (isClientAddress(each) ? free : each)),
  };
  draft.run({ type: 'update-element', collection: 'hosts', id: host.id, patch, placeholder: true });
}

const hasOtherRole = (index: TopologyIndex, host: string): boolean =>
  index.componentsOnHost.get(host)?.length !== 1;

/** Whether the load balancers may already share a VIP that the imported host list does not show. */
function mayHaveUnlistedVip(index: TopologyIndex): boolean {
  const isOpen = isUnknown(index.topology, 'load-balancers') && apiNameOf(index) === '';
  return isOpen && index.loadBalancers.length > 1;
}
