import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { cidrContains } from '../../design/model/ip.ts';
import type { Host } from '../../design/model/topology.ts';

/**
 * Names of the hosts that a change leaves without an address that works: new ones without any, and
 * moved ones whose address belongs to the subnet of another location, as in every cloud.
 */
export function needAddress(before: TopologyIndex, after: TopologyIndex): readonly string[] {
  return after.topology.hosts
    .filter((host) => {
      const was = before.hosts.get(host.id);
      return lacksAddress(after, host) && (was === undefined || !lacksAddress(before, was));
    })
    .map(({ name }) => name);
}

function lacksAddress(
  index: TopologyIndex,
  { addresses: [address], failureDomain }: Host,
): boolean {
  if (address === undefined) return true;
  const locations = domainChain(index, failureDomain).map(({ id }) => id);
  const subnets = index.topology.network.hostSubnets.filter(({ cidr }) =>
    cidrContains(cidr, address),
  );
  return (
    subnets.length > 0 &&
    subnets.every(
      (subnet) =>
        !subnet.stretched &&
        subnet.failureDomain !== undefined &&
        !locations.includes(subnet.failureDomain),
    )
  );
}
