import { cidrContains, cidrsOverlap, parseCidr } from '../model/network/ip.ts';
import { limits, type Topology } from '../model/topology.ts';
import type { ListRow } from './list-row.ts';

/**
 * The subnets of the addresses in a cell: `10.0.0.11/24` gives `10.0.0.0/24`. Skips /32 and /128.
 */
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

export const subnetsInRows = (rows: readonly ListRow[]): string[] =>
  rows.flatMap(({ cells, isUnusable }) => (isUnusable ? [] : subnetsInCell(cells.address)));

/**
 * Adds the `listed` subnets to the design. Changes nothing if a host would be outside all subnets,
 * because firewall rules admit only `hostSubnets`.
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
