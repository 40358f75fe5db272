/** Removes placeholder addresses and subnets where they would pass for the user's network. */
import { cidrContains } from '../network/ip.ts';
import { hasHolders } from '../schema/endpoint-traits.ts';
import type { Topology } from '../topology.ts';
import {
  confirmedAddressesOf,
  hasNoRealAddress,
  isPlaceholder,
  isPlaceholderSubnet,
  placeholdersIn,
} from './placeholders.ts';

/**
 * The design without placeholder addresses. A placeholder subnet keeps its location, so two zones
 * with separate subnets still have separate ones. Returns `topology` itself if it has none.
 */
export function withoutPlaceholderAddresses(topology: Topology): Topology {
  if (placeholdersIn(topology).size === 0) return topology;
  const { hosts, endpoints, network } = topology;
  return {
    ...topology,
    hosts: hosts.map((host) =>
      host.addresses.some((each) => isPlaceholder(host, each))
        ? { ...host, addresses: confirmedAddressesOf(host) }
        : host,
    ),
    endpoints: endpoints.map((each) =>
      hasHolders(each) && isPlaceholder(each, each.address) ? { ...each, address: '' } : each,
    ),
    network: {
      ...network,
      hostSubnets: network.hostSubnets.map((each) =>
        isPlaceholderSubnet(each) ? { ...each, cidr: '' } : each,
      ),
    },
  };
}

/**
 * Removes placeholder subnets that contain no host, so that no firewall rule allows them. A
 * template's subnet is left over when its hosts get real addresses.
 */
export const withoutEmptyPlaceholderSubnets = (topology: Topology): Topology =>
  withoutPlaceholderSubnets(
    topology,
    ({ cidr }) =>
      !topology.hosts.some(({ addresses }) => addresses.some((each) => cidrContains(cidr, each))),
  );

/**
 * Removes a placeholder subnet without a location if it contains one of the `typed` addresses. An
 * address does not tell the size of its network, so the placeholder must not pass for it.
 */
export const withoutTemplateSubnetAround = (
  topology: Topology,
  typed: readonly string[],
): Topology =>
  withoutPlaceholderSubnets(
    topology,
    ({ cidr, failureDomain }) => !failureDomain && typed.some((each) => cidrContains(cidr, each)),
  );

/**
 * Removes a template's one subnet for all zones, once a host or VIP has a real address. It then says
 * nothing about the user's network.
 */
export const withoutReplacedTemplateSubnet = (topology: Topology): Topology =>
  withoutPlaceholderSubnets(
    topology,
    ({ failureDomain }) => !failureDomain && hasAnyRealAddress(topology),
  );

/** Whether the user has entered the address of any host or VIP. */
export const hasAnyRealAddress = ({ hosts, endpoints }: Topology): boolean =>
  ![...hosts, ...endpoints.filter(hasHolders)].every(hasNoRealAddress);

/** Removes the placeholder subnets that `matches`. Returns `topology` itself if there are none. */
export function withoutPlaceholderSubnets(
  topology: Topology,
  matches: (subnet: Topology['network']['hostSubnets'][number]) => boolean,
): Topology {
  const { network } = topology;
  const hostSubnets = network.hostSubnets.filter(
    (each) => !(isPlaceholderSubnet(each) && matches(each)),
  );
  return hostSubnets.length === network.hostSubnets.length
    ? topology
    : { ...topology, network: { ...network, hostSubnets } };
}
