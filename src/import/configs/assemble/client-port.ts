import type { TopologyInput } from '../../../design/model/topology.ts';

type Rows = {
  readonly [List in 'endpoints' | 'components' | 'links']: NonNullable<TopologyInput[List]>;
};

/**
 * Sets the port that clients use on the first endpoint. If there is no endpoint, adds a DNS
 * endpoint with that port in front of the load balancer.
 */
export function setClientPort(
  { endpoints, components, links }: Rows,
  { name, port }: { readonly name: string; readonly port: number },
  newId: (prefix: string) => string,
): void {
  const [first] = endpoints;
  const to = components.find(({ kind }) => kind === 'load-balancer')?.id;
  if (first !== undefined) endpoints[0] = { ...first, port };
  else if (to !== undefined) {
    const id = newId('dns');
    endpoints.push({ kind: 'dns', id, name, port });
    links.push({ kind: 'forwards', id: newId('link'), from: id, to });
  }
}
