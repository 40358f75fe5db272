import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { sharedEndpoint } from '../../../design/site/shared-endpoint.ts';
import type { RuleFix } from '../rule.ts';

/** Proposes the API endpoint that the design shows, if it has one for all clients. */
export function drawnEndpointFix(index: TopologyIndex): RuleFix | undefined {
  const endpoint = sharedEndpoint(index);
  if (endpoint === undefined) return undefined;
  return {
    suggestion: 'Set the API endpoint to {endpoint}',
    data: { endpoint },
    cluster: { endpoint },
  };
}
