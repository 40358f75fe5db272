import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withConfirmed } from '../../design/model/provenance/placeholders.ts';

/**
 * Removes the placeholder network from a generated design that has the user's real hosts. The VIP and
 * missing host addresses are marked as unknown.
 */
export function withRealNetwork(design: Topology): Topology {
  const { hosts, endpoints, checks, network } = design;
  return {
    ...design,
    endpoints: endpoints.map((each) =>
      hasHolders(each) ? withConfirmed({ ...each, address: '' }, []) : each,
    ),
    network: { ...network, hostSubnets: [] },
    checks: {
      ...checks,
      unknown: [
        ...hosts
          .filter(({ addresses }) => addresses.length === 0)
          .map(({ id }) => ({ fact: 'address', element: id })),
        ...endpoints.filter(hasHolders).map(({ id }) => ({ fact: 'vip-address', element: id })),
      ],
    },
  };
}
