import type { Topology } from '../../../design/model/topology.ts';

type Cut = readonly string[];

/** The ids of a host or domain, and of all domains around it. */
function placesOf(topology: Topology, id: string): string[] {
  const { hosts, failureDomains } = topology;
  const above =
    hosts.find((each) => each.id === id)?.failureDomain ??
    failureDomains.find((each) => each.id === id)?.parent;
  return above === undefined ? [id] : [id, ...placesOf(topology, above)];
}

const zoneAround = (topology: Topology, id: string) =>
  topology.failureDomains.find(
    (each) => each.kind === 'zone' && placesOf(topology, id).includes(each.id),
  );

/** Whether the zone of `id` is `zone`, or reaches the network only through `zone`. */
function isBehind(topology: Topology, id: string, zone: string): boolean {
  let at = zoneAround(topology, id)?.id;
  for (let hop = 0; hop < topology.failureDomains.length && at !== zone; hop += 1)
    at = zoneAround(topology, at ?? '')?.through;
  return at === zone;
}

/** The zones that a packet enters on the only lines from `from`, until `to` is at or behind one. */
function zonesOnTheWay(topology: Topology, from: string, to: string): string[] {
  const entered: string[] = [];
  let at = zoneAround(topology, from);
  while (at?.through !== undefined && !isBehind(topology, to, at.id) && entered.length < 50) {
    entered.push(at.through);
    at = zoneAround(topology, at.through);
  }
  return entered;
}

function isSeparated(topology: Topology, [a = '', b]: Cut, x: string, y: string): boolean {
  const isIn = (id: string, place: string): boolean => placesOf(topology, id).includes(place);
  const [xa, ya] = [isIn(x, a), isIn(y, a)];
  if (b === undefined) return xa !== ya;
  const [xb, yb] = [isIn(x, b), isIn(y, b)];
  return ((xa && yb) || (xb && ya)) && !(xa && xb && ya && yb);
}

/** Whether two hosts or zones reach each other: no cut separates two stops of their route. */
export function naiveReaches(
  topology: Topology,
  cuts: readonly Cut[],
  x: string,
  y: string,
): boolean {
  const ends = [x, y].map((id) => zoneAround(topology, id)?.id);
  const between = [...zonesOnTheWay(topology, x, y), ...zonesOnTheWay(topology, y, x)];
  const stops = [x, y, ...between.filter((id) => !ends.includes(id))];
  return !cuts.some((cut) =>
    stops.some((one) => stops.some((other) => isSeparated(topology, cut, one, other))),
  );
}

/** The ids of the hosts whose zone does not reach the zone of their storage. */
export function naiveHostsWithoutDisks(topology: Topology, cuts: readonly Cut[]): string[] {
  return topology.hosts.flatMap(({ id, storage = '' }) => {
    const [own, home] = [zoneAround(topology, id), zoneAround(topology, storage)];
    return own && home && !naiveReaches(topology, cuts, own.id, home.id) ? id : [];
  });
}
