import { freeId } from './ids.ts';
import type { FailureDomain, LocationKind, Topology } from './topology.ts';
import { memoizeWeak } from './utils/memoize.ts';
import { isSameLocation, locationKey } from './wording/location-name.ts';

/** A failure domain that can contain hosts: any but a storage. */
export type Location = FailureDomain & { readonly kind: LocationKind };

export function isLocation(domain: FailureDomain): domain is Location {
  return domain.kind !== 'storage';
}

const withoutStorage = memoizeWeak((domains: readonly FailureDomain[]) =>
  domains.filter(isLocation),
);

/**
 * The `failureDomains` that can contain hosts. Use it for frames, columns, labels, subnets and
 * round-trip times, which a storage never has.
 */
export function locationsIn(topology: Pick<Topology, 'failureDomains'>): readonly Location[] {
  return withoutStorage(topology.failureDomains);
}

/** The storage with this name, in any spelling that {@link isSameLocation} accepts. */
export function storageNamed<T extends Pick<FailureDomain, 'kind' | 'name'>>(
  domains: readonly T[],
  name: string,
): T | undefined {
  return domains.find((each) => each.kind === 'storage' && isSameLocation(each.name, name));
}

/**
 * The id for a new storage. It is made of the name and not counted, so that an array has the same id
 * in two versions of a design, whichever host names it first.
 */
export function newStorageId(name: string, used: ReadonlySet<string>): string {
  const letters = locationKey(name).replace(/[^a-z\d]/gu, (other) =>
    other === ' ' ? '-' : (other.codePointAt(0) ?? 0).toString(36),
  );
  const id = `storage-${letters.slice(-44)}`;
  return used.has(id) ? freeId(id, used) : id;
}
