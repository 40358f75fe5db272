import { apiEntranceOf } from '../../graph/api-entrance.ts';
import { isOutsideBalancer } from '../../model/outside-balancer.ts';
import type { Component, Endpoint } from '../../model/topology.ts';
import { sharedEndpoint } from '../../site/shared-endpoint.ts';
import type { Draft } from '../draft.ts';

/** Makes an endpoint the one that clients use. Removes those that are only a name or an address. */
export function pointClientsTo(draft: Draft, id: string): void {
  const replaced = draft.index.topology.endpoints.filter(
    (each) => each.id !== id && !isProgram(each),
  );
  if (replaced.length > 0) draft.run({ type: 'remove', ids: replaced.map((each) => each.id) });
  const [first] = draft.index.topology.endpoints;
  if (first !== undefined && first.id !== id) {
    draft.run({ type: 'reorder', id, next: first.id, side: 'before' });
  }
  if (apiEntranceOf(draft.index)?.id === id) return;
  // If the endpoint has neither a name nor an address yet, the user must enter one.
  const patch = { endpoint: sharedEndpoint(draft.index) ?? '' };
  draft.run({ type: 'update-settings', part: 'cluster', patch });
}

/** The same for a new endpoint, unless clients already use one that can fail over. */
export function pointClientsToNew(draft: Draft, id: string): void {
  const entrance = apiEntranceOf(draft.index);
  if (entrance === undefined || !isProgram(entrance)) pointClientsTo(draft, id);
}

function isProgram(entrance: Endpoint | Component): boolean {
  return ['vip', 'kube-vip', 'node-proxy'].includes(entrance.kind) || isOutsideBalancer(entrance);
}
