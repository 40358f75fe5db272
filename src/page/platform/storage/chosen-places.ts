import type { Host } from '../../../design/model/topology.ts';
import { placeStorage } from './text-storage.ts';

/* Remembers on this device which hosts Quorate placed automatically. Only those may be moved
    into a newly added location. The design itself does not record who placed a host. */

/** How many automatic placements are remembered. Older ones then count as the user's own. */
const mostPlaces = 2000;

/** An in-memory copy of the keys, for a browser without `localStorage`. */
let ofThisPage: readonly string[] = [];

/**
 * The key of one placement. It includes the design, because host ids repeat across designs, and the
 * location, so that it stops matching once the user moves the host.
 */
const placementKey = (design: string, { id, failureDomain = '' }: Host): string =>
  `${design} ${id} ${failureDomain}`;

function storedPlacementKeys(): ReadonlySet<string> {
  return new Set([...(placeStorage.read()?.split('\n') ?? []), ...ofThisPage]);
}

/**
 * Returns a predicate: whether Quorate, and not the user, put a host of `design` in its current
 * location.
 */
export function autoPlacedPredicate(design: string): (host: Host) => boolean {
  let keys: ReadonlySet<string> | undefined;
  return (host) => (keys ??= storedPlacementKeys()).has(placementKey(design, host));
}

/** Remembers the locations of the hosts that an edit has added or moved. */
export function storeAutoPlacements(
  design: string,
  before: readonly Host[],
  after: readonly Host[],
): void {
  const old = new Set(before.map((host) => placementKey(design, host)));
  const added = after.map((host) => placementKey(design, host)).filter((key) => !old.has(key));
  ofThisPage = [...storedPlacementKeys(), ...added].slice(-mostPlaces);
  placeStorage.write(ofThisPage.join('\n'));
}
