import { nodeAddress } from '../../design/graph/topology-index.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { hasAddress } from '../../design/model/schema/endpoint-traits.ts';
import type { Host, Topology } from '../../design/model/topology.ts';

const texts = localizedTexts({
  ofHost:
    '{host} still has {address}, so the endpoint “{endpoint}” cannot start on that address. First run a plan that gives the endpoint an unused address. Once no host has {address}, a second plan can assign it to the endpoint. One plan is enough only if the host is a dedicated load balancer, keeps its name and port, moves to an unused address, and uses its old address as its first VIP.',
  ofEndpoint:
    'The endpoint “{endpoint}” still has {address}, so commands meant for {host} could reach the wrong host. Give {host} an unused address in the target design.',
  running:
    '{host} and the endpoint “{endpoint}” both have {address} in the running design, so commands meant for {host} could reach the wrong host. Enter the host’s own address in that design.',
  target:
    '{host} and the endpoint “{endpoint}” both have {address} in the target design. Give one of them an unused address.',
  ofLostHost:
    'The endpoint “{endpoint}” gets {address}, the address of the lost host {host}. If that host starts again, both respond at that address, and clients lose access to the API. Disconnect the host, or erase its disk.',
});

/**
 * Returns an obstacle for each address that both a host and an endpoint have at some point of a
 * change. No order of steps is safe then: both would respond, and ssh could reach the VIP's holder
 * instead of the host.
 *
 * @param now the running design, in which the host of `findAddressBecomingVip` has its new address
 * @param dead ids of lost hosts in `now`. Their addresses are free.
 */
export function addressClashObstacles(
  now: Topology,
  goal: Topology,
  dead: ReadonlySet<string>,
): Message[] {
  const living = now.hosts.filter(({ id }) => !dead.has(id));
  const [running, wanted] = [endpointsByAddress(now), endpointsByAddress(goal)];
  return [...new Map([...wanted, ...running])].flatMap(([address, endpoint]) => {
    const isThisAddress = (text = ''): boolean => canonicalIp(text) === address;
    const listsAddress = (host: Host): boolean =>
      host.addresses.some((each) => isThisAddress(each));
    const runs = running.has(address);
    // A running VIP among a host's secondary addresses is no conflict, because ssh uses only the
    // first address.
    const isListed = runs && living.some(listsAddress);
    const has = isListed ? (host: Host) => isThisAddress(nodeAddress(host)) : listsAddress;
    const [old, next] = [living.find(has), goal.hosts.find(has)];
    const data = { address, endpoint };
    if (old) return message(runs ? texts.running : texts.ofHost, { ...data, host: old.name });
    if (next) return message(runs ? texts.ofEndpoint : texts.target, { ...data, host: next.name });
    return [];
  });
}

/** Warns of each lost host whose address a new endpoint takes. */
export function lostAddressNotes(
  now: Topology,
  goal: Topology,
  dead: ReadonlySet<string>,
): Message[] {
  const running = endpointsByAddress(now);
  return [...endpointsByAddress(goal)].flatMap(([address, endpoint]) => {
    const lost = now.hosts.find(
      ({ id, addresses }) => dead.has(id) && addresses.map(canonicalIp).includes(address),
    );
    if (lost === undefined || running.has(address)) return [];
    return message(texts.ofLostHost, { address, endpoint, host: lost.name });
  });
}

/** The name of the endpoint that has each IP address. */
function endpointsByAddress({ endpoints }: Topology): ReadonlyMap<string, string> {
  return new Map(
    endpoints.filter(hasAddress).flatMap(({ address, name }) => {
      const ip = canonicalIp(address);
      return ip === undefined ? [] : [[ip, name] as const];
    }),
  );
}
