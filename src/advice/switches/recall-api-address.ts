/**
 * This file gives the endpoint after a switch the address that the user typed for an earlier one.
 * For example, a VIP that was typed under keepalived is also the address of kube-vip.
 */
import type { DesignDraft } from '../../design/commands/draft.ts';
import { takenAddresses } from '../../design/commands/parts/free-addresses.ts';
import { hostsOf } from '../../design/graph/domains.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { subnetOf, vipHostsOf } from '../../design/graph/virtual-ips.ts';
import { cidrContains, ipFamily } from '../../design/model/network/ip.ts';
import { hasNoRealAddress, listsPlaceholder } from '../../design/model/provenance/placeholders.ts';
import {
  hasAddress,
  hasChosenAddress,
  hasDevices,
  hasHolders,
} from '../../design/model/schema/endpoint-traits.ts';
import type { Departure, FindDeparture } from './departure.ts';
import { inNetworkOf, isAbandoned, movedWithNetwork } from './moved-addresses.ts';
import { freeTypedAddress } from './recall-hosts.ts';

export const endpointOf = ({ topology }: TopologyIndex) => topology.endpoints[0];

const apiAddressOf = (index: TopologyIndex): string => String(endpointOf(index)?.['address'] ?? '');

const hasRealApiAddress = (index: TopologyIndex): boolean => !hasNoRealAddress(endpointOf(index));

/** Whether `earlier` has a typed address that suits the endpoint of `now`. A DNS name suits one kind. */
const hasAddressFor = (earlier: TopologyIndex, now: TopologyIndex): boolean =>
  hasRealApiAddress(earlier) &&
  (ipFamily(apiAddressOf(earlier)) !== undefined ||
    endpointOf(earlier)?.kind === endpointOf(now)?.kind);

/** Whether the API's IP address is outside the networks of all hosts. No host can hold it as a VIP. */
function isApiOutsideHosts(index: TopologyIndex): boolean {
  const address = apiAddressOf(index);
  const isNear = (each: string) => cidrContains(subnetOf(index, each)?.cidr ?? '', address);
  return (
    ipFamily(address) !== undefined &&
    !index.topology.hosts.some(({ addresses }) => addresses.some(isNear))
  );
}

/** The last design with a typed address that the endpoint of `now` can use. */
const lastTypedAddress = (now: TopologyIndex, last: FindDeparture): Departure | undefined =>
  last(
    (each) => hasAddressFor(each, now) && !(hasHolders(endpointOf(now)) && isApiOutsideHosts(each)),
  );

/**
 * For a switch between an appliance and a VIP, the last design of the new kind, if only one of the two
 * addresses is in a network of the hosts. They are then two addresses, and the later replaces nothing.
 */
function lastAddressInOtherNetwork(now: TopologyIndex, last: FindDeparture): Departure | undefined {
  const isAppliance = (index: TopologyIndex): boolean => hasDevices(endpointOf(index));
  const alike = last((each) => hasAddressFor(each, now) && isAppliance(each) === isAppliance(now));
  const returns =
    alike !== undefined &&
    isAppliance(alike.present) !== isAppliance(now) &&
    isApiOutsideHosts(alike.left) !== isApiOutsideHosts(now);
  return returns ? alike : undefined;
}

/**
 * Gives an endpoint without a typed address the last typed one, or else the option's earlier one.
 * @param earlier the last design with the same option
 */
export function recallApiAddress(
  draft: DesignDraft,
  earlier: Departure | undefined,
  last: FindDeparture,
): void {
  const { index } = draft;
  const now = endpointOf(index);
  if (!hasAddress(now)) return;
  const isOpen = !hasRealApiAddress(index);
  const findTyped = isOpen ? lastTypedAddress : lastAddressInOtherNetwork;
  const typed = hasChosenAddress(now) ? findTyped(index, last) : undefined;
  const source = typed ?? (isOpen ? earlier : undefined);
  if (source === undefined) return;
  const { left, present } = source;
  const old = movedWithNetwork(source, apiAddressOf(left));
  const holders = hasHolders(now) ? vipHostsOf(index, now) : [];
  const near = [...holders, ...hostsOf(present, present.controlPlanes)].flatMap(
    ({ addresses }) => addresses,
  );
  const address = isAbandoned(source, old) ? inNetworkOf(present, old, near) : old;
  const isSuggested = address !== old || listsPlaceholder(endpointOf(left), apiAddressOf(left));
  if (!isSuggested) freeTypedAddress(draft, address);
  const hosts = draft.index.topology.hosts.filter(({ id }) => present.hosts.has(id));
  if (address === '' || takenAddresses({ ...present.topology, hosts, endpoints: [] }).has(address))
    return;
  draft.run({
    type: 'update-element',
    collection: 'endpoints',
    id: now.id,
    patch: { address },
    ...(isSuggested && { placeholder: true }),
  });
}
