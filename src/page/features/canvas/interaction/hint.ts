import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { ComponentKind } from '../../../../design/model/topology.ts';
import type { ElementKind } from '../../../platform/react/kind-icon.tsx';
import type { PaletteChoice } from '../../../store/session-store.ts';
import { type Moved, spotTarget, type DropSpot } from './spot.ts';
import type { texts } from '../texts.ts';
import { onlyRegion } from '../../../../design/layout/layout.ts';

/** Describes what a drop will do: a text key below `hints` and its data. */
export interface Hint {
  readonly key: keyof (typeof texts)['hints'];
  /** Kind of the added or moved element. */
  readonly kind?: ElementKind;
  readonly name?: string;
  /** The role of a dragged bar, which is said instead of `name`. */
  readonly role?: ComponentKind;
  readonly place?: string;
  /** Number of shapes, if there are several. */
  readonly count?: number;
  /** A second text key, for the components that will share the host. */
  readonly beside?: 'stackedMaster' | 'stackedEtcd' | 'sharesMaster';
}

/**
 * The hint for a palette entry that is dragged over a host, and for a service. Undefined elsewhere,
 * because the preview already shows where the entry will go.
 */
export function paletteDropHint(
  index: TopologyIndex,
  item: PaletteChoice,
  { host, domain }: DropSpot,
): Hint | undefined {
  const place = nameOf(index, host);
  if (item.make === 'service') {
    if (place !== undefined) return { key: 'addOn', kind: 'service', place };
    const location = domain === onlyRegion(index)?.id ? undefined : nameOf(index, domain);
    return location === undefined
      ? { key: 'addExternal' }
      : { key: 'addOnNewHost', kind: 'service', place: location };
  }
  if (item.make === 'failure-domain' && place !== undefined)
    return { key: 'addAround', kind: item.kind, name: place };
  if (item.make !== 'component' || host === undefined || place === undefined) return undefined;
  return { key: 'addOn', kind: item.kind, place, ...sharedHostHint(index, item.kind, host) };
}

/** The hint for a drop of element `id` at `spot`. Undefined if it keeps its host or domain. */
export function hintForMove(index: TopologyIndex, id: string, spot: DropSpot): Hint | undefined {
  const name = nameOf(index, id);
  if (name === undefined) return undefined;
  const component = index.components.get(id);
  const place = nameOf(index, spotTarget(spot));
  if (component !== undefined) {
    if (spot.host === component.host) return undefined;
    const role = component.kind;
    if (place === undefined) return { key: 'moveToOwnHost', role };
    return spot.host === undefined
      ? { key: 'moveToOwnHostIn', role, place }
      : { key: 'moveOn', role, place, ...sharedHostHint(index, role, spot.host) };
  }
  const container = index.hosts.get(id)?.failureDomain ?? index.domains.get(id)?.parent;
  if (container === spot.domain) return undefined;
  return place === undefined
    ? { key: 'moveOut', name, place: nameOf(index, container) ?? '' }
    : { key: 'moveIn', name, place };
}

/** Like {@link hintForMove}, for several shapes. */
export function hintForMoves(index: TopologyIndex, moved: readonly Moved[]): Hint | undefined {
  const going = moved.flatMap(({ id, spot }) => {
    const hint = hintForMove(index, id, spot);
    return hint === undefined ? [] : [{ hint, place: nameOf(index, spotTarget(spot)) }];
  });
  const [first] = going;
  if (first === undefined || going.length === 1) return first?.hint;
  const count = going.length;
  return first.place === undefined
    ? { key: 'moveManyOut', count }
    : { key: 'moveManyIn', count, place: first.place };
}

/** Describes a drop with the copy key held. */
export function hintForCopies(index: TopologyIndex, moved: readonly Moved[]): Hint | undefined {
  const [first] = moved;
  if (first === undefined) return undefined;
  if (moved.length > 1) return { key: 'copyMany', count: moved.length };
  const role = index.components.get(first.id)?.kind;
  return { key: 'copy', ...(role ? { role } : { name: nameOf(index, first.id) ?? '' }) };
}

function sharedHostHint(
  index: TopologyIndex,
  kind: ComponentKind,
  host: string,
): Pick<Hint, 'beside'> {
  const there = new Set(index.componentsOnHost.get(host)?.map((each) => each.kind));
  if (kind === 'etcd' && there.has('control-plane')) return { beside: 'stackedMaster' };
  if (kind === 'control-plane' && there.has('etcd')) return { beside: 'stackedEtcd' };
  if (kind === 'load-balancer' && there.has('control-plane')) return { beside: 'sharesMaster' };
  return {};
}

function nameOf(index: TopologyIndex, id: string | undefined): string | undefined {
  const element = id === undefined ? undefined : index.elements.get(id);
  return element !== undefined && 'name' in element ? String(element.name) : undefined;
}
