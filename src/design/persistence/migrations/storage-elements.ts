import { newStorageId } from '../../model/storage.ts';
import { isRecord } from '../../model/utils/is-record.ts';
import { locationKey } from '../../model/wording/location-name.ts';

type Raw = Readonly<Record<string, unknown>>;

/**
 * Turns the names in `hosts[].storage` into failure domains of the kind `storage`, and moves
 * `redundantStorage` there. Leaves a malformed document as it is, for the schema to reject.
 */
export function withStorageElements(document: Raw): Raw {
  const { hosts, failureDomains = [] } = document;
  if (!Array.isArray(hosts) || !Array.isArray(failureDomains)) return document;
  const stating = hosts.filter(statesStorage);
  if (stating.length === 0) return document;
  const used = idsInDocument(document);
  const arrays = new Map<string, { id: string; name: string; stated: unknown[] }>();
  const migrated = hosts.map((host: unknown) => {
    if (!statesStorage(host)) return host;
    const { storage, redundantStorage, ...rest } = host;
    const name = typeof storage === 'string' ? storage.trim() : '';
    if (name === '') return rest;
    const key = locationKey(name);
    const array = arrays.get(key) ?? { id: newStorageId(name, used), name, stated: [] };
    arrays.set(key, array);
    used.add(array.id);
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

function statesStorage(host: unknown): host is Raw {
  if (!isRecord(host)) return false;
  const { storage } = host;
  return storage === undefined ? 'redundantStorage' in host : typeof storage === 'string';
}

/**
 * Combines the `redundantStorage` of an array's hosts. `true` meant that the array survives the loss
 * of any device or location. A host that states nothing, such as a worker, does not contradict that.
 */
function redundancyOf(stated: readonly unknown[]): Raw {
  if (stated.includes(false)) return { redundant: false };
  return stated.includes(true) ? { redundant: true, stretched: true } : {};
}

function idsInDocument(document: Raw): Set<string> {
  const entries: unknown[] = Object.values(document).flat();
  return new Set(entries.flatMap((each) => (isRecord(each) ? String(each['id']) : [])));
}
