import type { Host } from '../../design/model/topology.ts';
import { placeStorage } from './text-storage.ts';

/*
 * A new location may take only hosts whose location Quorate chose. A design cannot say that: three masters
 * in zone-a look the same, whoever put them there. So this device remembers it.
 */

/** Older places are forgotten. A new location then leaves those hosts where they are. */
const mostPlaces = 2000;

/** For a browser that stores nothing. */
let ofThisPage: readonly string[] = [];

/** Ids repeat in other designs. A host that the user moves gets another key. */
const keyOf = (design: string, { id, failureDomain = '' }: Host): string =>
  `${design} ${id} ${failureDomain}`;

function knownKeys(): ReadonlySet<string> {
  return new Set([...(placeStorage.read()?.split('\n') ?? []), ...ofThisPage]);
}

/** Returns whether Quorate chose the location that a host of a design is in. */
export function chosenPlacesOf(design: string): (host: Host) => boolean {
  let keys: ReadonlySet<string> | undefined;
  return (host) => (keys ??= knownKeys()).has(keyOf(design, host));
}

/** Remembers the locations of the hosts that an edit has added or moved. */
export function keepChosenPlaces(
  design: string,
  before: readonly Host[],
  after: readonly Host[],
): void {
  const old = new Set(before.map((host) => keyOf(design, host)));
  const added = after.map((host) => keyOf(design, host)).filter((key) => !old.has(key));
  ofThisPage = [...knownKeys(), ...added].slice(-mostPlaces);
  placeStorage.write(ofThisPage.join('\n'));
}
