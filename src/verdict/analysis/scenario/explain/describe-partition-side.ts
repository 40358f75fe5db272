import { allHostsInDomain } from '../../../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import type { SideState } from '../../verdict.ts';
import { nameListMessage } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  places: 'From {places}',
  elsewhere: 'From everywhere else',
});

/**
 * Describes the location of clients on a side: the domains or hosts that the cuts name and that are
 * completely on this side, otherwise its hosts. Null if there is only one side.
 */
export function describePartitionSide(now: Situation, side: SideState): Message | null {
  if (now.sides.length <= 1) return null;
  const hosts = new Set(side.hosts);
  const named = new Set(
    [now.scenario.partition, now.scenario.cuts].flatMap((all) => (all ?? []).flat()),
  );
  const places = [...named].filter((place) => {
    const inside = hostsAt(now, place);
    return inside.length > 0 && inside.every((host) => hosts.has(host));
  });
  const whole = places.filter((place) => !places.some((other) => isInside(now, place, other)));
  const told = new Set(whole.flatMap((place) => hostsAt(now, place)));
  if (told.size === hosts.size)
    return message(texts.places, { places: nameListMessage(now.index, whole) });
  // The last side has the hosts that no cut names. Only that side is called “everywhere else”.
  const isRest = now.sides.at(-1) === side && whole.length === 0;
  return isRest
    ? message(texts.elsewhere)
    : message(texts.places, { places: nameListMessage(now.index, side.hosts) });
}

function hostsAt({ index }: Situation, place: string): string[] {
  if (index.domains.has(place)) return allHostsInDomain(index, place).map(({ id }) => id);
  return index.hosts.has(place) ? [place] : [];
}

/** Whether a location is completely inside another, larger one. */
function isInside(now: Situation, place: string, other: string): boolean {
  if (place === other) return false;
  const outer = hostsAt(now, other);
  const inner = hostsAt(now, place);
  return inner.length < outer.length && inner.every((host) => outer.includes(host));
}
