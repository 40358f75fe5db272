import type { Topology } from './topology.ts';

/** Whether the design contains any host, failure domain or endpoint. */
export function hasContent({ hosts, failureDomains, endpoints }: Topology): boolean {
  return hosts.length + failureDomains.length + endpoints.length > 0;
}
