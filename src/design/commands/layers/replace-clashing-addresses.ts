import type { TopologyIndex } from '../../graph/topology-index.ts';
import { subnetOf } from '../../graph/virtual-ips.ts';
import type { DesignDraft } from '../draft.ts';
import { endpointAddresses } from '../parts/free-addresses.ts';
import { firstFreeAddress } from '../parts/proposed-addresses.ts';
import { isPlaceholder } from '../../model/provenance/placeholders.ts';

/**
 * Replaces each placeholder address of a new host that clashes with an endpoint's address from before
 * or after the edit. Call it last, because an endpoint's address can look free during the edit.
 */
export function replaceClashingAddresses(draft: DesignDraft, before: TopologyIndex): void {
  const reserved = [before, draft.index].flatMap(({ topology }) => endpointAddresses(topology));
  for (const host of draft.index.topology.hosts) {
    const { id, addresses } = host;
    const isClashing = (address: string): boolean =>
      reserved.includes(address) && isPlaceholder(host, address);
    if (before.hosts.has(id) || !addresses.some(isClashing)) continue;
    const { index } = draft;
    const free = addresses.flatMap((address) =>
      isClashing(address)
        ? (firstFreeAddress(index, subnetOf(index, address)?.cidr ?? '', before) ?? [])
        : address,
    );
    const patch = { addresses: free };
    draft.run({ type: 'update-element', collection: 'hosts', id, patch, placeholder: true });
  }
}
