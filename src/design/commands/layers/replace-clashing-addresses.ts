import type { TopologyIndex } from '../../graph/topology-index.ts';
import { subnetOf } from '../../graph/virtual-ips.ts';
import type { DesignDraft } from '../draft.ts';
import { endpointAddresses } from '../parts/free-addresses.ts';
import { firstFreeAddress } from '../parts/proposed-addresses.ts';

/**
 * Replaces each proposed address of a new host that clashes with an endpoint's address from before
 * or after the edit. Call it last, because an endpoint's address can look free during the edit.
 *
 * @param isProposed whether Quorate chose an address. By default, true for all.
 */
export function replaceClashingAddresses(
  draft: DesignDraft,
  before: TopologyIndex,
  isProposed: (host: string, address: string) => boolean = () => true,
): void {
  const reserved = [before, draft.index].flatMap(({ topology }) => endpointAddresses(topology));
  for (const { id, addresses } of draft.index.topology.hosts) {
    const isClashing = (address: string): boolean =>
      reserved.includes(address) && isProposed(id, address);
    if (before.hosts.has(id) || !addresses.some(isClashing)) continue;
    const { index } = draft;
    const free = addresses.flatMap((address) =>
      isClashing(address)
        ? (firstFreeAddress(index, subnetOf(index, address)?.cidr ?? '', before) ?? [])
        : address,
    );
    const patch = { addresses: free };
    draft.run({ type: 'update-element', collection: 'hosts', id, patch, example: true });
  }
}
