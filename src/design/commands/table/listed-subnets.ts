import { cidrContains, cidrsOverlap, parseCidr } from '../../model/ip.ts';
import { limits, type Topology } from '../../model/topology.ts';

/** The networks of addresses such as `10.0.0.11/24`. A network of one address is no subnet. */
export function subnetsInCell(cell = ''): string[] {
  const parts = cell
    .normalize('NFKC')
    .replace(/ ?\/ ?/g, '/')
    .split(/[\s,;、]+/);
  return parts.flatMap((part) => {
    const network = parseCidr(part);
    return network && network.prefixLength < (network.family === 'IPv4' ? 32 : 128)
      ? network.text
      : [];
  });
}

/**
 * The design with the subnets of a list. It stays as it is if a host would be in none, because rules
 * take the subnets of a design for all that there are.
 */
export function withListedSubnets(design: Topology, listed: readonly string[]): Topology {
  const { hosts, network } = design;
  const addresses = hosts.flatMap((host) => (host.addresses.length > 0 ? host.addresses : ''));
  const added = [...new Set(listed)].filter(
    (cidr) =>
      addresses.some((each) => cidrContains(cidr, each)) &&
      network.hostSubnets.every((own) => own.cidr !== cidr),
  );
  if (added.length === 0) return design;
  const hostSubnets = [
    ...network.hostSubnets.filter((own) => !added.some((cidr) => cidrsOverlap(cidr, own.cidr))),
    ...added.map((cidr) => ({ cidr, stretched: false })),
  ];
  const hasAll = addresses.every((each) =>
    hostSubnets.some(({ cidr }) => cidrContains(cidr, each)),
  );
  return hasAll && hostSubnets.length <= limits.listEntries
    ? { ...design, network: { ...network, hostSubnets } }
    : design;
}
