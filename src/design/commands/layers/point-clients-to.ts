import { endpointTargetOf } from '../../graph/endpoint-target.ts';
import { hasAddress, isBalancingEndpoint } from '../../model/schema/endpoint-traits.ts';
import type { Component, Endpoint } from '../../model/topology.ts';
import { isUnknown } from '../../model/provenance/unknown-facts.ts';
import type { DesignDraft } from '../draft.ts';

/** Makes `id` the endpoint that clients use, and removes all other DNS and direct endpoints. */
export function pointClientsTo(draft: DesignDraft, id: string): void {
  const replaced = draft.index.topology.endpoints.filter(
    (each) => each.id !== id && !canFailOver(each),
  );
  if (replaced.length > 0) draft.run({ type: 'remove', ids: replaced.map((each) => each.id) });
  const [first] = draft.index.topology.endpoints;
  if (first !== undefined && first.id !== id) {
    draft.run({ type: 'reorder', id, next: first.id, side: 'before' });
  }
  if (endpointTargetOf(draft.index)?.id === id && !isUnknown(draft.index.topology, 'endpoint'))
    return;
  // Clear `cluster.endpoint`, so that clients use the address of the first endpoint.
  draft.run({ type: 'update-settings', part: 'cluster', patch: { endpoint: '' } });
}

/** Calls `pointClientsTo` for a new endpoint, unless clients already use one that can fail over. */
export function repointClientsIfNoFailover(draft: DesignDraft, id: string): void {
  const endpointTarget = endpointTargetOf(draft.index);
  if (endpointTarget === undefined || !canFailOver(endpointTarget)) pointClientsTo(draft, id);
}

function canFailOver(endpointTarget: Endpoint | Component): boolean {
  return hasAddress(endpointTarget) || isBalancingEndpoint(endpointTarget);
}
