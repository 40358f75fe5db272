import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { vipHostsOf, virtualAddress, type VirtualIp } from '../../../design/graph/virtual-ips.ts';
import type { RuleContext, RuleFix } from '../rule.ts';
import { freeAddressInSharedSubnet } from '../../../design/commands/parts/proposed-addresses.ts';

/** {@link virtualAddress} with the signature that a rule's `needs` expects. */
export function vipAddressForRule(_: TopologyIndex, endpoint: VirtualIp): string | undefined {
  return virtualAddress(endpoint);
}

/** Suggests an unused address from the common subnet of the VIP's holders. */
export function unusedVipAddressFix(
  endpoint: VirtualIp,
  { index }: RuleContext,
): RuleFix | undefined {
  const address = freeAddressInSharedSubnet(index, vipHostsOf(index, endpoint));
  if (address === undefined) return undefined;
  return {
    suggestion: 'Use {address}, which is unused in this design',
    data: { address },
    // Mark the address as a placeholder, because a device outside the design may already use it.
    commands: [
      {
        type: 'update-element',
        collection: 'endpoints',
        id: endpoint.id,
        patch: { address },
        placeholder: true,
      },
    ],
  };
}
