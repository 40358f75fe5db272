import { domainChain, indexTopology } from '../graph/topology-index.ts';
import { hostSchema, type ComponentKind, type Host, type Topology } from '../model/topology.ts';
import { parseOrRefuse, idSource } from './edit.ts';
import { addressesAfter } from './parts/free-addresses.ts';

interface Wanted {
  readonly name: string;
  readonly failureDomain: string | undefined;
  /** What it will run, if that is known. */
  readonly kind: ComponentKind | undefined;
  /** By default, the next free one. */
  readonly addresses?: readonly string[] | undefined;
}

/** Creates a host. What nobody has said about it follows the hosts that are most like it. */
export function newHost(topology: Topology, wanted: Wanted): Host {
  const { name, failureDomain, kind, addresses } = wanted;
  const withKind = new Set(
    topology.components.flatMap((each) => (each.kind === kind ? each.host : [])),
  );
  const peers = topology.hosts.filter(({ id }) => withKind.has(id));
  const isNear = (host: Host): boolean => host.failureDomain === failureDomain;
  const likeness = (host: Host): number => (isNear(host) ? 2 : 0) + (withKind.has(host.id) ? 1 : 0);
  const alike = topology.hosts.toSorted((a, b) => likeness(a) - likeness(b));
  const around = (): string[] =>
    domainChain(indexTopology(topology), failureDomain).map(({ id }) => id);
  return parseOrRefuse(hostSchema, {
    id: idSource(topology)('host'),
    name,
    // The location decides about the subnet, but the kind about the hardware.
    addresses: addresses ?? addressesAfter(topology, alike, around()),
    interface: (peers.findLast(isNear) ?? peers.at(-1) ?? alike.at(-1))?.interface,
    failureDomain,
  });
}
