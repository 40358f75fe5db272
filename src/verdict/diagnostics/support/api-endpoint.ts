import { sharedEndpoint } from '../../../design/site/shared-endpoint.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { RuleFix } from '../rule.ts';

/** Proposes the API endpoint that the design shows, if it has one for all clients. */
export function drawnEndpointFix(index: TopologyIndex): RuleFix | undefined {
  const endpoint = sharedEndpoint(index);
  if (endpoint === undefined) return undefined;
  // Without a setting, clients use the address of the first endpoint, also when it changes.
  return {
    suggestion: 'Point clients to {endpoint}',
    data: { endpoint },
    cluster: { endpoint: '' },
  };
}
