import { freeRouterId } from '../../design/commands/elements/add-endpoint.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Endpoint, Topology } from '../../design/model/topology.ts';
import { endpointReplacedBy } from './intermediate-design.ts';

const taken: Localized = {
  en: 'VIP {name} gets virtual router ID {free}, because the VIP that it replaces still uses {id}. keepalived runs both VIPs until clients have moved. The new VIP keeps ID {free}, so set that ID in your design after the change. Otherwise the next plan leaves the hosts with mismatched IDs.',
};

/**
 * Changes the virtual router id of a new VIP if a VIP that will be removed has the same id, because
 * an id can be used only once on an interface.
 */
export function withFreeRouterIds(
  now: Topology,
  goal: Topology,
): { readonly goal: Topology; readonly notes: readonly Message[] } {
  const staying = new Set(goal.endpoints.map(({ id }) => id));
  const known = new Set(now.endpoints.map(({ id }) => id));
  const leaving = now.endpoints.filter(({ id }) => !staying.has(id));
  const notes: Message[] = [];
  let endpoints: readonly Endpoint[] = goal.endpoints;
  for (const vip of goal.endpoints) {
    if (vip.kind !== 'vip' || known.has(vip.id) || endpointReplacedBy(now, goal, vip)) continue;
    const { name, virtualRouterId: id } = vip;
    if (!leaving.some((old) => old.kind === 'vip' && old.virtualRouterId === id)) continue;
    const free = freeRouterId({ ...goal, endpoints: [...endpoints, ...now.endpoints] });
    endpoints = endpoints.map((each) => (each === vip ? { ...vip, virtualRouterId: free } : each));
    notes.push(message(taken, { name, free: String(free), id: String(id) }));
  }
  return { goal: notes.length === 0 ? goal : { ...goal, endpoints: [...endpoints] }, notes };
}
