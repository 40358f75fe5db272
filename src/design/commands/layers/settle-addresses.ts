import type { TopologyIndex } from '../../graph/topology-index.ts';
import { subnetOf } from '../../graph/virtual-ips.ts';
import type { DesignDraft } from '../draft.ts';
import { endpointAddresses } from '../parts/free-addresses.ts';
import { freeAddress } from '../parts/proposed-addresses.ts';

/**
 * Ends an edit that adds hosts: replaces each proposed address that an endpoint has before or after
 * the edit. In between, the address of an endpoint can look free.
 *
 * @param isProposed by default, Quorate has proposed every address of a new host
 */
export function settleAddresses(
  draft: DesignDraft,
  before: TopologyIndex,
  isProposed: (host: string, address: string) => boolean = () => true,
): void {
  const reserved = [before, draft.index].flatMap(({ topology }) => endpointAddresses(topology));
  for (const { id, addresses } of draft.index.topology.hosts) {
    const mustGo = (address: string): boolean =>
      reserved.includes(address) && isProposed(id, address);
    if (before.hosts.has(id) || !addresses.some(mustGo)) continue;
    const { index } = draft;
    const free = addresses.flatMap((address) =>
      mustGo(address)
        ? (freeAddress(index, subnetOf(index, address)?.cidr ?? '', before) ?? [])
        : address,
    );
    const patch = { addresses: free };
    draft.run({ type: 'update-element', collection: 'hosts', id, patch, example: true });
  }
}
