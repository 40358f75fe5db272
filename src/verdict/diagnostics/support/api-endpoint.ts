import { hostOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { canonicalIp } from '../../../design/model/ip.ts';
import { buildSite } from '../../../design/site/site.ts';
import type { RuleFix } from '../rule.ts';

/**
 * Proposes the name or address that the config files would use anyway. Only the user knows other
 * names. There is no fix if clients would then depend on a single master, or on one of several load
 * balancers.
 */
export function drawnEndpointFix(index: TopologyIndex): RuleFix | undefined {
  const { drawn: endpoint, endpoint: shape } = buildSite(index).endpoint;
  const isShared =
    shape === undefined
      ? index.loadBalancers.length === 1
      : shape.kind !== 'direct' &&
        (shape.kind !== 'dns' || canonicalIp(endpoint ?? '') === undefined);
  const isMaster = index.controlPlanes.some((master) =>
    hostOf(index, master)?.addresses.some((each) => canonicalIp(each) === endpoint),
  );
  if (endpoint === undefined || !isShared || isMaster) return undefined;
  return {
    suggestion: 'Set the API endpoint to {endpoint}',
    data: { endpoint },
    cluster: { endpoint },
  };
}
