import { canAddressMove } from '../../model/environment.ts';
import type { Command } from '../command.ts';
import { DesignDraft } from '../draft.ts';

/** The VIP of a design that has no endpoint yet. */
export const firstVip: Command = { type: 'add-endpoint', kind: 'vip', name: 'api-vip' };

/**
 * Gives a second load balancer a VIP to share with the first, if clients have no other way in.
 * A design gets none if its cloud lets no address move.
 */
export function bringVip(draft: DesignDraft): void {
  const { loadBalancers, topology } = draft.index;
  if (loadBalancers.length < 2 || topology.endpoints.length > 0) return;
  if (canAddressMove(topology.cluster) !== false && topology.checks.noSharedVip !== true)
    draft.run(firstVip);
}
