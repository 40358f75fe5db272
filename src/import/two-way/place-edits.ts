import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { shortHostName } from '../../design/layout/short-names.ts';
import { deviceIdOf } from '../../design/model/load-balancing/devices.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { FailureDomain, Host } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { isSameName } from '../../picture/drawn/names.ts';
import { sharedLocations } from '../../picture/mermaid/locations.ts';
import type { NamedPlace } from '../flowchart.ts';
import type { NamedPlaces } from '../mermaid/simplify/flowchart-places.ts';
import { type ComparedTexts, dropTargetOf } from './text-edits.ts';

const texts = localizedTexts({
  unknown: '{shape} was not moved, because the design has no “{place}”.',
});

/** The locations around all hosts that no label names, the innermost first. An edit stays inside them. */
export function hiddenLocationsOf(index: TopologyIndex, places: NamedPlaces): FailureDomain[] {
  const named = new Set([...places.values()].flat().map(({ name }) => name));
  const shared = [...sharedLocations(index)];
  return shared.slice(shared.findLastIndex(({ name }) => named.has(name.trim())) + 1);
}

/**
 * Moves the elements whose labels now name another place, such as `in zone-b` for `in zone-a`.
 * @param needsNoPlace whether a shape is left alone if its label no longer names a place
 * @param around where a host is whose label names no location
 */
export function planLocationLabelEdits(
  { plan, before, shapes, oldShapes }: ComparedTexts,
  old: NamedPlaces,
  edited: NamedPlaces,
  needsNoPlace: (shape: string) => boolean,
  around: FailureDomain | undefined,
): void {
  for (const shape of new Set([...before.keys(), ...edited.keys()])) {
    const [was = [], is = []] = [old.get(before.get(shape) ?? shape), edited.get(shape)];
    if (sameValue(was, is)) continue;
    const { index } = plan;
    const { elements = [] } = shapes.get(shape) ?? oldShapes.get(shape) ?? {};
    const component = elements.find((id) => index.components.has(id));
    const host = deviceIdOf(elements[0] ?? '') ?? elements.find((id) => index.hosts.has(id));
    const last = is.at(-1);
    const to = findNamedHostOrDomain(index, is);
    const isHost = index.hosts.has(to?.id ?? '');
    if (last !== undefined && to === undefined) {
      plan.addNote(texts.unknown, { shape, place: last.name });
    } else if (last === undefined && needsNoPlace(shape)) {
      continue;
    } else if (host !== undefined && !isHost) {
      // A host keeps the inner locations that its label leaves out, also if the outer one is renamed.
      const { hosts } = withDeviceCards(index);
      const chain = domainChain(
        index,
        elements.flatMap((id) => hosts.get(id) ?? [])[0]?.failureDomain,
      );
      if (is.length >= was.length && chain.some((each) => each === to)) continue;
      plan.run({ type: 'move-host', host, failureDomain: (to ?? around)?.id ?? null }, shape);
    } else if (component !== undefined && index.components.get(component)?.host !== to?.id) {
      plan.run({ type: 'move-component', component, target: dropTargetOf(plan, to?.id) }, shape);
    }
  }
}

/** The host or location that the last of `places` names. `in R1` also finds a rack if no zone has that name. */
export function findNamedHostOrDomain(
  index: TopologyIndex,
  places: readonly NamedPlace[],
): Host | FailureDomain | undefined {
  const last = places.at(-1);
  const hasName = ({ name }: Host | FailureDomain): boolean =>
    isSameName(name.trim(), last?.name ?? '');
  const host =
    last?.kind === 'host'
      ? (index.topology.hosts.find(hasName) ??
        index.topology.hosts.find(({ name }) => shortHostName(index, name) === last.name))
      : undefined;
  const isVague = last?.kind === 'zone' || last?.kind === 'host';
  // Scores a domain by how many of `places` enclose it, so that of two racks with one name, the one
  // in the named zone wins.
  const matchCount = ({ id }: FailureDomain): number =>
    places.filter(({ kind, name }) =>
      domainChain(index, id).some((each) => each.kind === kind && each.name.trim() === name),
    ).length;
  const domains = index.topology.failureDomains.filter(
    (each) => hasName(each) && (isVague || each.kind === last?.kind),
  );
  return host ?? domains.toSorted((a, b) => matchCount(b) - matchCount(a))[0];
}
