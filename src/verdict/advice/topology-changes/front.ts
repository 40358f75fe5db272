import type { Command } from '../../../design/commands/command.ts';
import type { Draft } from '../../diagnostics/support/draft.ts';
import { addLoadBalancer, addLoadBalancing, addVip } from '../../diagnostics/support/grow.ts';
import { pointClientsToNew } from '../../diagnostics/support/point-clients-to.ts';
import { dnsName } from '../../../design/site/api-endpoint.ts';
import { buildSite } from '../../../design/site/site.ts';

/** Replaces the load balancers and their endpoint by a cloud load balancer. */
export function replaceByCloud(draft: Draft): void {
  const { environment } = draft.index.topology.cluster;
  const provider = environment === 'on-premises' ? 'other' : environment;
  replaceFront(draft, { type: 'add-endpoint', kind: 'cloud-lb', provider });
}

/** Replaces the load balancers and their endpoint by devices of the company's own. */
export function replaceByExternal(draft: Draft): void {
  replaceFront(draft, { type: 'add-endpoint', kind: 'external-lb' });
}

/**
 * Replaces the load balancers and their endpoint by a proxy on each node. The API endpoint must then
 * be a name, which each node can resolve to its own proxy.
 */
export function replaceByNodeProxy(draft: Draft): void {
  removeFront(draft);
  draft.create({ type: 'add-endpoint', kind: 'node-proxy' });
  if (dnsName(draft.index.topology.cluster.endpoint) !== undefined) return;
  const { host: endpoint } = buildSite(draft.index).endpoint;
  draft.run({ type: 'update-settings', part: 'cluster', patch: { endpoint } });
}

function replaceFront(draft: Draft, command: Command): void {
  const address = removeFront(draft);
  const id = draft.create(command);
  if (address !== undefined) draft.patch('endpoints', id, { address });
  pointClientsToNew(draft, id);
}

/** Replaces the endpoint by two load balancers with a VIP. */
export function replaceByVip(draft: Draft): void {
  const address = removeFront(draft);
  addVip(draft, [addLoadBalancer(draft), addLoadBalancer(draft)], address);
}

/**
 * Adds load balancers until there are two, and gives them a VIP if they have none. In a public
 * cloud, adds its load balancer.
 */
export function pairLoadBalancers(draft: Draft): void {
  const { length } = draft.index.loadBalancers;
  if (length === 0) {
    addLoadBalancing(draft);
    return;
  }
  if (length === 1) addLoadBalancer(draft);
  const alone = draft.index.loadBalancers.filter(({ id }) => !draft.index.vipsOf.has(id));
  const ids = alone.map(({ id }) => id);
  if (ids.length > 0) addVip(draft, ids);
}

/**
 * Removes endpoints and load balancers, and the hosts on which nothing else runs. Returns the
 * address of the endpoint if nodes know the API by it, because they must find the API there.
 */
function removeFront(draft: Draft): string | undefined {
  const { index } = draft;
  const { endpoints } = index.topology;
  const balancers = index.loadBalancers.map(({ id, host }) => {
    const there = index.componentsOnHost.get(host) ?? [];
    return there.every(({ kind }) => kind === 'load-balancer') ? host : id;
  });
  const ids = new Set([...endpoints.map(({ id }) => id), ...balancers]);
  if (ids.size > 0) draft.run({ type: 'remove', ids: [...ids] });
  const address = index.topology.cluster.endpoint.trim();
  const isKnown = endpoints.some(
    (endpoint) => 'address' in endpoint && endpoint.address === address,
  );
  return address !== '' && isKnown ? address : undefined;
}
