import { usedIds } from '../../model/ids.ts';
import { newStorageId, storageNamed } from '../../model/storage.ts';
import type { FailureDomain, Topology, Host } from '../../model/topology.ts';
import type { CommandOf } from '../definition.ts';
import { createCopyNamer } from '../series/next-name.ts';
import { appendElement, applyPatch, replaceElement } from '../support/patch-elements.ts';

/**
 * Finds or adds the storage of the pasted `hosts`. A storage is found by its name, because the same id can
 * mean another array in another design. One that is copied with its location is a new array.
 * @param copies the ids of the pasted locations, by their ids in the part
 * @returns the design, and the id of each storage in it, by its id in the part
 */
export function pasteStorage(
  topology: Topology,
  { part, cutFrom }: CommandOf<'paste'>,
  copies: ReadonlyMap<string, string>,
  hosts: readonly Host[],
): { design: Topology; ids: ReadonlyMap<string, string> } {
  const ids = new Map<string, string>();
  let design = topology;
  for (const storage of part.topology.failureDomains) {
    if (!hosts.some((host) => host.storage === storage.id)) continue;
    const all = design.failureDomains;
    const known =
      storageNamed(
        all.filter(({ id }) => id === storage.id),
        storage.name,
      ) ?? storageNamed(all, storage.name);
    const parent = referenceAfterPaste(design, cutFrom, copies, storage, 'parent');
    if (known === undefined || (storage.parent !== undefined && cutFrom === undefined)) {
      const name = createCopyNamer(all.map((each) => each.name))(storage.name);
      const id = newStorageId(name, usedIds(design));
      const copy = applyPatch(storage, { id, name, parent }) as FailureDomain;
      design = appendElement(design, 'failureDomains', copy);
      ids.set(storage.id, id);
      continue;
    }
    // Hosts elsewhere kept the array when its location was cut, so it returns to that location.
    if (storage.parent !== undefined)
      design = replaceElement(design, 'failureDomains', known.id, (each) => ({ ...each, parent }));
    ids.set(storage.id, known.id);
  }
  return { design, ids };
}

/**
 * The location that the `key` of a pasted domain refers to: the copy of that location, or after a cut
 * the original, if `design` still has it.
 */
export function referenceAfterPaste(
  design: Topology,
  cutFrom: Topology | undefined,
  copies: ReadonlyMap<string, string>,
  domain: FailureDomain,
  key: 'parent' | 'through',
): string | undefined {
  const copied = domain[key];
  if (copied !== undefined) return copies.get(copied);
  const original = cutFrom?.failureDomains.find(({ id }) => id === domain.id)?.[key];
  return design.failureDomains.find(({ id }) => id === original)?.id;
}
