import { withDeviceCards, withoutDeviceCards } from '../../graph/device-cards.ts';
import { domainChain, parentElementIdOf, type TopologyIndex } from '../../graph/topology-index.ts';
import { deviceIdOf, isDevice } from '../../model/load-balancing/devices.ts';
import { message, type Localized } from '../../model/message.ts';
import type { Command } from '../command.ts';
import { subtreeNestingProblem } from './nesting.ts';
import { planComponentMove } from './plan-component-move.ts';
import { locationsIn } from '../../model/storage.ts';

const several: Localized = { en: 'Move {count} elements' };

/** Returns the edit that moves an element to a location. `null` is the open canvas. */
export function planElementMove(
  given: TopologyIndex,
  drawnId: string,
  place: string | null,
): Command | undefined {
  const index = withDeviceCards(given);
  const id = deviceIdOf(drawnId) ?? drawnId;
  if (index.components.has(id)) {
    // A component cannot move onto an external load balancer's device: Quorate installs nothing
    // there.
    if (place !== null && isDevice(place)) return undefined;
    if (place === null) return planComponentMove(withoutDeviceCards(index), id, {});
    const target = index.hosts.has(place) ? { host: place } : { failureDomain: place };
    return planComponentMove(withoutDeviceCards(index), id, target);
  }
  // A host cannot contain hosts or domains, so the element goes to the domain of that host.
  const host = place === null ? undefined : index.hosts.get(place);
  const domain = host === undefined ? place : (host.failureDomain ?? null);
  if (index.hosts.has(id)) return { type: 'move-host', host: id, failureDomain: domain };
  if (!index.domains.has(id)) return undefined;
  return { type: 'move-failure-domain', domain: id, parent: domain };
}

/** Filters out the ids that are inside another element of `ids`, because they move with it. */
export function outermostElements(index: TopologyIndex, ids: readonly string[]): readonly string[] {
  const all = new Set(ids);
  return ids.filter((id) => {
    const host = index.hosts.get(index.components.get(id)?.host ?? '');
    if (host !== undefined && all.has(host.id)) return false;
    const above = (host ?? index.hosts.get(id))?.failureDomain ?? index.domains.get(id)?.parent;
    return !domainChain(index, above).some((domain) => all.has(domain.id));
  });
}

/**
 * Returns one edit that moves several elements to a location, together with their contents.
 * Undefined if none of them can have a location.
 */
export function planSelectionMove(
  index: TopologyIndex,
  ids: readonly string[],
  place: string | null,
): Command | undefined {
  const commands = outermostElements(withDeviceCards(index), ids).flatMap(
    (id) => planElementMove(index, id, place) ?? [],
  );
  return commands.length > 1
    ? { type: 'batch', label: message(several, { count: commands.length }), commands }
    : commands[0];
}

/**
 * Returns the locations where all of these elements can be: domains, `null` for the open canvas,
 * and for components also hosts. A location that already contains all of them is omitted.
 */
export function validMoveTargets(
  given: TopologyIndex,
  ids: readonly string[],
): readonly (string | null)[] {
  const index = withDeviceCards(given);
  const { hosts } = withoutDeviceCards(index).topology;
  const movable = ids.filter(
    (id) => index.components.has(id) || index.hosts.has(id) || index.domains.has(id),
  );
  if (movable.length === 0) return [];
  const onlyComponents = movable.every((id) => index.components.has(id));
  const places = [null, ...locationsIn(index.topology).map(({ id }) => id)];
  return [...places, ...(onlyComponents ? hosts.map(({ id }) => id) : [])].filter(
    (place) =>
      movable.some((id) => parentElementIdOf(index, id) !== place) &&
      movable.every((id) => canMoveTo(index, id, place)),
  );
}

function canMoveTo(index: TopologyIndex, id: string, place: string | null): boolean {
  const component = index.components.get(id);
  if (component !== undefined) {
    const there = index.componentsOnHost.get(place ?? '') ?? [];
    return there.every((other) => other.id === id || other.kind !== component.kind);
  }
  if (!index.domains.has(id)) return true;
  return (
    !domainChain(index, place ?? undefined).some((domain) => domain.id === id) &&
    subtreeNestingProblem(index, id, place ?? undefined) === undefined
  );
}
