import { newStorageId } from '../../../model/storage.ts';
import { isRecord, type Fields } from '../../../model/utils/is-record.ts';
import { locationKey } from '../../../model/wording/location-name.ts';

/**
 * Turns the names in `hosts[].storage` into failure domains of the kind `storage`, and moves
 * `redundantStorage` there. Leaves a malformed document as it is, for the schema to reject.
 */
export function withStorageElements(document: Fields): Fields {
  const { hosts, components, failureDomains = [] } = document;
  if (!Array.isArray(hosts) || !Array.isArray(failureDomains)) return document;
  const stating = hosts.filter(statesStorage);
  if (stating.length === 0) return document;
  const used = idsInDocument(document);
  const ofApi = new Set(
    [components]
      .flat()
      .map((each) => isRecord(each) && each['kind'] !== 'worker' && each['host']) as unknown[],
  );
  const arrays = new Map<string, { id: string; name: string; stated: unknown[] }>();
  const migrated = hosts.map((host: unknown) => {
    if (!statesStorage(host)) return host;
    const { redundantStorage, ...rest } = host;
    const { storage, ...withLocalDisks } = rest;
    const name = typeof storage === 'string' ? storage.trim() : '';
    if (name === '') return withLocalDisks;
    const key = locationKey(name);
    const array = arrays.get(key) ?? { id: newStorageId(name, used), name, stated: [] };
    arrays.set(key, array);
    used.add(array.id);
    // A worker that states nothing did not make the verdict ask again.
    if (redundantStorage !== undefined || ofApi.has(host['id']))
      array.stated.push(redundantStorage);
    return { ...rest, storage: array.id };
  });
  const added = Array.from(arrays.values(), ({ id, name, stated }) => ({
    id,
    kind: 'storage',
    name,
    ...redundancyOf(stated),
  }));
  return { ...document, hosts: migrated, failureDomains: [...failureDomains, ...added] };
}

function statesStorage(host: unknown): host is Fields {
  if (!isRecord(host)) return false;
  const { storage } = host;
  return storage === undefined ? 'redundantStorage' in host : typeof storage === 'string';
}

/**
 * Combines the `redundantStorage` of an array's hosts. `true` meant that the array survives the loss
 * of any device or location.
 */
function redundancyOf(stated: readonly unknown[]): Fields {
  if (stated.includes(false)) return { redundant: false };
  return stated.length > 0 && stated.every((each) => each === true)
    ? { redundant: true, mirrored: true }
    : {};
}

function idsInDocument(document: Fields): Set<string> {
  const entries: unknown[] = Object.values(document).flat();
  return new Set(entries.flatMap((each) => (isRecord(each) ? String(each['id']) : [])));
}
