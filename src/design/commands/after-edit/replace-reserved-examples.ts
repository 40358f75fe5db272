import { indexTopology } from '../../graph/topology-index.ts';
import { subnetOf } from '../../graph/virtual-ips.ts';
import { isCloud, isReservedAddress } from '../../model/network/environment.ts';
import { isExample, withExampleValues } from '../../model/provenance/example-values.ts';
import { hasChosenAddress } from '../../model/schema/endpoint-traits.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { nextAddressOrFirst, takenAddresses } from '../parts/free-addresses.ts';

/**
 * Gives each example address that the cloud reserves the next free address of its subnet, or removes
 * it if the subnet is full. `nextAddress` proposes no reserved address, but another cloud or a
 * smaller subnet can reserve an earlier proposal.
 *
 * Call it once after a whole batch, because a later command of the batch may assign the free address.
 */
export function withoutReservedExamples(
  before: Topology,
  after: Topology,
  { type }: Command,
): Topology {
  const { cluster, checks, hosts, endpoints } = after;
  // A restored version must stay as it was saved.
  if (after === before || type === 'restore-version') return after;
  if (!isCloud(cluster.environment) || checks.examples === undefined) return after;
  const index = indexTopology(after);
  const addresses = [
    ...endpoints.filter(hasChosenAddress).map(({ address }) => address),
    ...hosts.flatMap((host) => host.addresses),
  ];
  const replacements = new Map<string, string[]>();
  let taken: Set<string> | undefined;
  for (const address of addresses) {
    const cidr = isExample(after, address) ? subnetOf(index, address)?.cidr : undefined;
    if (cidr === undefined || !isReservedAddress(cluster, cidr, address)) continue;
    const free = nextAddressOrFirst(after, cidr, address, (taken ??= takenAddresses(after)));
    if (free !== undefined) taken.add(free);
    replacements.set(address, free === undefined ? [] : [free]);
  }
  if (replacements.size === 0) return after;
  const replaced = (address: string): string[] => replacements.get(address) ?? [address];
  return withExampleValues(
    {
      ...after,
      hosts: hosts.map((host) => ({ ...host, addresses: host.addresses.flatMap(replaced) })),
      endpoints: endpoints.map((each) =>
        hasChosenAddress(each) ? { ...each, address: replaced(each.address)[0] ?? '' } : each,
      ),
    },
    checks.examples.flatMap(replaced),
  );
}
