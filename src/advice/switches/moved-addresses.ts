/** This file finds what has happened to the network of an address while its host or endpoint was away. */
import { addressRows } from '../../design/commands/series/follow-addresses.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { subnetOf } from '../../design/graph/virtual-ips.ts';
import {
  cidrContains,
  ipFamily,
  parseCidr,
  withNetworkPart,
} from '../../design/model/network/ip.ts';
import type { Host } from '../../design/model/topology.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { hasStayed, type Departure } from './departure.ts';

/** Whether all hosts that shared a network with `address` have moved to another one since. */
export function isAbandoned(departure: Departure, address: string): boolean {
  const { left, present } = departure;
  const cidr = subnetOf(left, address)?.cidr ?? '';
  const isInside = ({ addresses }: Host): boolean => addresses.some((it) => cidrContains(cidr, it));
  return (
    !present.topology.hosts.some(isInside) &&
    left.topology.hosts.some((each) => isInside(each) && hasStayed(departure, each.id))
  );
}

/**
 * An address of the design that was left, after each later step that moved its network: 10.0.1.8
 * becomes 10.0.2.8 if 10.0.1.0/24 has moved to 10.0.2.0/24.
 */
export const movedWithNetwork = ({ left, since }: Departure, address: string): string =>
  since.reduce((now, after, at) => movedInStep(since[at - 1] ?? left, after, now), address);

const realAddressesById = memoizeWeak(
  (index: TopologyIndex) => new Map(addressRows(index).map(({ id, real }) => [id, real])),
);

/**
 * `address` after one step. The step has moved its network if it gives all real addresses there, at
 * least two, their host numbers in one other network.
 */
function movedInStep(before: TopologyIndex, after: TopologyIndex, address: string): string {
  const from = parseCidr(subnetOf(before, address)?.cidr ?? '');
  if (from === undefined || before.topology.hosts === after.topology.hosts) return address;
  let [moved, count] = [address, 0];
  for (const [id, real] of realAddressesById(before))
    for (const [at, was] of real.entries()) {
      if (!cidrContains(from.text, was)) continue;
      const is = realAddressesById(after).get(id)?.[at] ?? '';
      const to = parseCidr(`${is}/${from.prefixLength}`);
      if (to?.family !== from.family || to.text === from.text) return address;
      const move = (each: string): string => withNetworkPart(each, to, to.prefixLength);
      const isAlike = is === move(was) && (count === 0 || moved === move(address));
      // The new network can be smaller than the old one.
      if (!isAlike || !cidrContains(subnetOf(after, is)?.cidr ?? '', move(address))) return address;
      [moved, count] = [move(address), count + 1];
    }
  return count > 1 ? moved : address;
}

/** The address with the host number of `address` in the network of one of `near`. */
export function inNetworkOf(
  index: TopologyIndex,
  address: string,
  near: readonly string[],
): string {
  const like = near.find((each) => ipFamily(each) === ipFamily(address)) ?? '';
  const network = parseCidr(subnetOf(index, like)?.cidr ?? '');
  return network === undefined ? address : withNetworkPart(address, network, network.prefixLength);
}
