/**
 * What cuts and partitions do beyond the hosts that they name. Traffic of a zone with one line passes
 * the zone in its `through`, and a host needs a route to the zone of its storage.
 */
import {
  domainChain,
  domainOfKind,
  type TopologyIndex,
  allHostsInDomain,
} from '../../../design/graph/topology-index.ts';
import type { Scenario } from '../verdict.ts';

type Cuts = Pick<Scenario, 'cuts' | 'partition'>;

/** The id of the zone that is or contains a host or a domain. */
function zoneAround(index: TopologyIndex, id: string): string | undefined {
  const failureDomain = index.hosts.get(id)?.failureDomain ?? id;
  return domainOfKind(index, { failureDomain }, 'zone')?.id;
}

/** The other zones that traffic between two hosts or zones passes, because one of them has only one line. */
export function transitZones(index: TopologyIndex, from: string, to: string): string[] {
  const [one, other] = [uplinksOf(index, from), uplinksOf(index, to)];
  const untilMeeting = (own: readonly string[], others: readonly string[]): string[] => {
    const meeting = own.findIndex((id) => others.includes(id));
    return own.slice(0, meeting < 0 ? undefined : meeting + 1);
  };
  const passed = new Set([...untilMeeting(one, other), ...untilMeeting(other, one)]);
  return [...passed].filter((id) => id !== one[0] && id !== other[0]);
}

/** The zone of a host or domain, then the zone in which its only line ends, and so on. */
function uplinksOf(index: TopologyIndex, id: string): string[] {
  const zones = new Set<string>();
  let at = zoneAround(index, id);
  for (; at !== undefined && !zones.has(at); at = index.domains.get(at)?.through) zones.add(at);
  return [...zones];
}

/** Whether a cut or the partition separates any two of `stops`, which are ids of hosts or zones. */
export function isRouteBroken(
  index: TopologyIndex,
  scenario: Cuts,
  stops: readonly string[],
): boolean {
  const { cuts = [], partition = [] } = scenario;
  const around = stops.map((id) => placesAround(index, id));
  const groups = new Set(
    stops.flatMap((id, at) => partitionGroupOf(index, partition, id, around[at]!) ?? []),
  );
  const separates = ([a = '', b]: readonly string[], x: Set<string>, y: Set<string>): boolean =>
    b === undefined ? x.has(a) && !y.has(a) : x.has(a) && y.has(b) && !(x.has(b) && y.has(a));
  return (
    groups.size > 1 ||
    cuts.some((cut) => around.some((x) => around.some((y) => separates(cut, x, y))))
  );
}

/** The ids of a host or domain, and of all domains around it. */
export function placesAround(index: TopologyIndex, id: string): Set<string> {
  const chain = domainChain(index, index.hosts.get(id)?.failureDomain ?? id);
  return new Set([id, ...chain.map((each) => each.id)]);
}

/**
 * The number of the first group that names one of the places `around` a host or zone, or -1 for the
 * unnamed rest. A zone that no group names is on the side of its hosts, and on none if they differ.
 */
function partitionGroupOf(
  index: TopologyIndex,
  partition: NonNullable<Cuts['partition']>,
  id: string,
  around: ReadonlySet<string>,
): number | undefined {
  const groupOf = (places: ReadonlySet<string>): number =>
    partition.findIndex((group) => group.some((each) => places.has(each)));
  const own = groupOf(around);
  if (own >= 0 || partition.length === 0) return own;
  const [only = own, other] = new Set(
    allHostsInDomain(index, id).map((host) => groupOf(placesAround(index, host.id))),
  );
  return other === undefined ? only : undefined;
}

/** The ids of the hosts whose zone has no route to the zone of their storage, so that they stop. */
export function hostsCutFromDisks(index: TopologyIndex, scenario: Cuts): string[] {
  if (!scenario.cuts?.length && !scenario.partition?.length) return [];
  return [...index.hostsOn].flatMap(([storage, hosts]) => {
    const home = zoneAround(index, storage);
    return hosts.flatMap(({ id }) => {
      const zone = zoneAround(index, id);
      if (home === undefined || zone === undefined || zone === home) return [];
      const stops = [zone, ...transitZones(index, zone, home), home];
      return isRouteBroken(index, scenario, stops) ? id : [];
    });
  });
}
