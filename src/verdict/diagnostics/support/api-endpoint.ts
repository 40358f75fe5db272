import { derivedSharedApiHost } from '../../../design/site/derived-shared-api-host.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { LoadBalancer } from '../../../design/model/topology.ts';
import type { RuleFix } from '../rule.ts';
import { endpointTargetOf } from '../../../design/graph/endpoint-target.ts';
import { isOutsideBalancer } from '../../../design/model/schema/endpoint-traits.ts';

/**
 * Returns the fix that points clients to the design's VIP or load balancer. Undefined if no address
 * is in front of all masters.
 */
export function pointToSharedEndpointFix(index: TopologyIndex): RuleFix | undefined {
  const endpoint = derivedSharedApiHost(index);
  if (endpoint === undefined) return undefined;
  // Clear `cluster.endpoint` instead of setting it. Clients then follow the first endpoint's
  // address, even if that changes.
  return {
    suggestion: 'Point clients to {endpoint}',
    data: { endpoint },
    cluster: { endpoint: '' },
  };
}

/**
 * Whether clients do not use a load balancer, because they use that of a cloud or company, which
 * does not forward to it.
 */
export function isBypassed(index: TopologyIndex, { id }: LoadBalancer): boolean {
  return (
    isOutsideBalancer(endpointTargetOf(index)) && index.topology.links.every(({ to }) => to !== id)
  );
}
