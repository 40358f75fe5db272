import { indexTopology } from '../../graph/topology-index.ts';
import { subnetOf } from '../../graph/virtual-ips.ts';
import { isCloud, isReservedAddress } from '../../model/network/environment.ts';
import { hasChosenAddress } from '../../model/schema/endpoint-traits.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { nextAddressOrFirst, takenAddresses } from '../parts/free-addresses.ts';
import {
  isPlaceholder,
  withNewPlaceholders,
  type PlaceholderOwner,
} from '../../model/provenance/placeholders.ts';

/**
 * Gives each placeholder address that the cloud reserves the next free address of its subnet, or removes
 * it if the subnet is full. `nextAddress` proposes no reserved address, but another cloud or a
 * smaller subnet can reserve an earlier proposal.
 *
 * Call it once after a whole batch, because a later command of the batch may assign the free address.
 */
export function withoutReservedPlaceholders(
  before: Topology,
  after: Topology,
  { type }: Command,
): Topology {
  const { cluster, hosts, endpoints } = after;
  // A restored version must stay as it was saved.
  if (after === before || type === 'restore-version') return after;
  if (!isCloud(cluster.environment)) return after;
  const index = indexTopology(after);
  let taken: Set<string> | undefined;
  const replaced = (owner: PlaceholderOwner, address: string): string[] => {
    const cidr = isPlaceholder(owner, address) ? subnetOf(index, address)?.cidr : undefined;
    if (cidr === undefined || !isReservedAddress(cluster, cidr, address)) return [address];
    const free = nextAddressOrFirst(after, cidr, address, (taken ??= takenAddresses(after)));
    if (free === undefined) return [];
    taken.add(free);
    return [free];
  };
  const edited = {
    ...after,
    endpoints: endpoints.map((each) =>
      hasChosenAddress(each)
        ? withNewPlaceholders(each, { ...each, address: replaced(each, each.address)[0] ?? '' })
        : each,
    ),
    hosts: hosts.map((host) =>
      withNewPlaceholders(host, {
        ...host,
        addresses: host.addresses.flatMap((each) => replaced(host, each)),
      }),
    ),
  };
  return taken ? edited : after;
}
