import { allHostsInDomain } from '../../../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import type { SideState } from '../../verdict.ts';
import { nameListMessage } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  places: 'From {places}',
  elsewhere: 'From everywhere else',
});

/** Describes the location of clients on a side. Null if there is only one side. */
export function describePartitionSide(now: Situation, side: SideState): Message | null {
  if (now.sides.length <= 1) return null;
  const places = placesOfSide(now, side);
  return places === null
    ? message(texts.elsewhere)
    : message(texts.places, { places: nameListMessage(now.index, places) });
}

/**
 * The ids of what a side consists of: the largest of the zones and of the locations that the cuts
 * name, and then the remaining hosts. Null for the rest that no cut names, unless it is a third site.
 */
export function placesOfSide(now: Situation, side: SideState): string[] | null {
  const { index, scenario, sides } = now;
  const named = [scenario.partition, scenario.cuts].flatMap((all) => (all ?? []).flat());
  const zones = index.topology.failureDomains.flatMap(({ id, kind }) =>
    kind === 'zone' ? id : [],
  );
  const candidates = [...new Set([...named, ...zones])].map((id) => ({
    id,
    hosts: index.domains.has(id) ? allHostsInDomain(index, id).map((host) => host.id) : [id],
  }));
  const left = new Set(side.hosts);
  const whole = new Set<string>();
  for (const { id, hosts } of candidates.toSorted((a, b) => b.hosts.length - a.hosts.length)) {
    if (hosts.length === 0 || !hosts.every((host) => left.has(host))) continue;
    whole.add(id);
    for (const host of hosts) left.delete(host);
  }
  // The last side has the hosts that no cut names.
  const isRest = sides.at(-1) === side && !named.some((id) => whole.has(id));
  if (isRest && (sides.length === 2 || left.size > 0)) return null;
  return [...candidates.flatMap(({ id }) => (whole.has(id) ? id : [])), ...left];
}
