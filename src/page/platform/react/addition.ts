import { withDeviceCards } from '../../../design/graph/device-cards.ts';
import type { Host, Topology } from '../../../design/model/topology.ts';
import { addedElementId, type DropPlace } from '../../store/place-item.ts';
import {
  planPaletteDrop,
  firstValidAddition,
  type PlannedAddition,
} from '../../store/plan-palette-drop.ts';
import type { PaletteItem } from '../../store/session-store.ts';
import { suggestLocations } from '../../store/suggest-locations.ts';
import { autoPlacedPredicate, storeAutoPlacements } from '../storage/chosen-places.ts';
import { topologyIndex, type Workspace } from './workspace.tsx';

type Stores = Pick<Workspace, 'document' | 'session'>;

/**
 * Plans the addition of a palette entry without applying it. Without `place`, as for a click, it
 * uses the first suggested location that accepts the entry.
 */
export function planAddition(
  { document, session }: Stores,
  item: PaletteItem | { readonly make: 'note' },
  place?: DropPlace,
): PlannedAddition {
  const { topology, history, designId } = document.getState();
  const { selection } = session.getState();
  const index = topologyIndex(topology);
  const plan = (at: DropPlace): PlannedAddition =>
    planPaletteDrop(index, item, at, autoPlacedPredicate(designId));
  if (place !== undefined || item.make === 'note') return plan(place ?? {});
  return firstValidAddition(
    index,
    suggestLocations(index, item, selection, history.past.at(-1)?.topology),
    plan,
  );
}

/** Adds a palette entry and selects it. Opens nothing, so that the user can go on drawing. */
export function addPaletteItem(
  stores: Stores,
  item: PaletteItem | { readonly make: 'note' },
  place?: DropPlace,
): void {
  const { document, session } = stores;
  const { topology: before, dispatch } = document.getState();
  const { select, requestView, notify, set } = session.getState();
  if (item.make === 'note') {
    set({ newNote: { on: ownerOfNote(stores, place) } });
    return;
  }
  const { command, notice, existing } = planAddition(stores, item, place);
  const result = command && dispatch(command);
  if (result?.ok === false) {
    notify('warning', result.reason);
    return;
  }
  const isAimed = place?.failureDomain !== undefined || place?.host !== undefined;
  if (item.make === 'failure-domain' || !isAimed) markHostsAutoPlaced(stores, before, place?.host);
  if (notice !== undefined) notify('info', notice.message, notice.action);
  const made = existing ?? addedElementId(before, document.getState().topology, item);
  if (made === undefined) return;
  select([made], { inspect: false });
  if (existing !== undefined) set({ inspecting: true });
  // The name of a service picks its kind.
  if (item.make === 'service') set({ renaming: made });
  if (place === undefined) requestView('reveal', [made]);
}

/**
 * Remembers that Quorate chose the locations of the hosts that the last edit added or moved.
 * @param except id of a host that the user placed in that edit
 */
export function markHostsAutoPlaced({ document }: Stores, before: Topology, except?: string): void {
  const { topology, designId } = document.getState();
  const hostsAndDevicesOf = (design: Topology): readonly Host[] =>
    withDeviceCards(topologyIndex(design)).topology.hosts.filter(({ id }) => id !== except);
  storeAutoPlacements(designId, hostsAndDevicesOf(before), hostsAndDevicesOf(topology));
}

/**
 * The id of the host or location that a new note belongs to: the drop target or, without a drop,
 * the only selected element.
 */
function ownerOfNote(
  { document, session }: Stores,
  place: DropPlace | undefined,
): string | undefined {
  const index = topologyIndex(document.getState().topology);
  const [first = '', second] = session.getState().selection;
  const selected = second === undefined ? [index.components.get(first)?.host ?? first] : [];
  return (place === undefined ? selected : [place.host ?? '', place.failureDomain ?? '']).find(
    (id) => index.hosts.has(id) || index.domains.has(id),
  );
}
