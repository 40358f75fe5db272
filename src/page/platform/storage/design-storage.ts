import type { DBSchema } from 'idb';
import { holdSameDesign } from '../../../design/persistence/canonical-text.ts';
import { lazyDatabase } from './database.ts';
import {
  canStashUnsavedDesign,
  removeUnsavedDesign,
  stashUnsavedDesign,
  unsavedDesigns,
  recoverDesign,
  watchUnsavedDesigns,
} from './unsaved-designs.ts';
import { newId } from './new-id.ts';
import type { StoredDesign } from './stored-design.ts';

/** Result of adding designs. */
export interface Added {
  /** Number of designs that kept their ids. */
  readonly added: number;
  /** Number of designs that got a new id because another design had theirs. */
  readonly copies: number;
  /** Number of designs that were already stored, perhaps as a copy. */
  readonly known: number;
  /** Ids under which the designs are now stored, in the given order. */
  readonly ids: readonly string[];
}

interface DesignSchema extends DBSchema {
  designs: { key: string; value: StoredDesign; indexes: { savedAt: number } };
}

export interface DesignStorage {
  /**
   * Saves a design in one transaction, if the stored text is one of `over` or nothing is stored. If
   * another text is stored, nothing is written and that design is returned.
   */
  save(design: StoredDesign, over: ReadonlySet<string>): Promise<StoredDesign | undefined>;
  /**
   * Does the same as {@link save} without waiting, for a page that is closing. If it closes too
   * soon, another page completes the save.
   */
  saveAtOnce(design: StoredDesign, over: ReadonlySet<string>): Promise<void>;
  /** Whether {@link saveAtOnce} is certain to save the design, even if the page closes too soon. */
  canSaveAtOnce(design: StoredDesign, over: ReadonlySet<string>): boolean;
  /**
   * Saves a design that is no longer open, as a copy if another tab has changed it. If this rejects,
   * {@link recover} completes the save later, unless `localStorage` is full or forbidden too.
   */
  saveLater(design: StoredDesign, over: ReadonlySet<string>): Promise<void>;
  /**
   * Saves what closed pages could not write. Call it when a page opens. Open pages also do it
   * automatically.
   */
  recover(): Promise<void>;
  load(id: string): Promise<StoredDesign | undefined>;
  /** The designs saved last, newest first, without those in the trash. */
  listNewest(limit: number): Promise<StoredDesign[]>;
  /** All designs, including those in the trash, newest first. */
  list(): Promise<StoredDesign[]>;
  /** Changes the stored design. Does nothing if it was deleted. */
  change(id: string, make: (design: StoredDesign) => StoredDesign): Promise<void>;
  /** Adds all designs or none. Never overwrites: if an id is taken, the design gets a new one. */
  add(designs: readonly StoredDesign[]): Promise<Added>;
  /** Deletes designs permanently. */
  remove(ids: readonly string[]): Promise<void>;
  /** Calls `listener` when another tab changes a design. Returns a function that unsubscribes. */
  onChange(listener: (id: string) => void): () => void;
}

/**
 * Stores designs in IndexedDB. Each save is one transaction, so a crash cannot leave a partly
 * written design. Every call rejects if the browser forbids storage (private mode).
 *
 * @param onParted called with the copy that is stored when a closed page and another one had both
 *   changed a design
 */
export function openDesignStorage(onParted: (design: StoredDesign) => void): DesignStorage {
  const database = lazyDatabase<DesignSchema>('quorate', (db) => {
    db.createObjectStore('designs', { keyPath: 'id' }).createIndex('savedAt', 'savedAt');
  });
  const channel = openTabChannel();
  const notifyOtherTabs = (ids: readonly string[]): void => channel?.postMessage(ids);
  const listeners = new Set<(id: string) => void>();
  const notifyListeners = (ids: readonly unknown[]): void => {
    for (const id of ids) for (const listener of listeners) listener(String(id));
  };
  channel?.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    if (Array.isArray(data)) notifyListeners(data as unknown[]);
  });
  const listNewest = async (limit: number): Promise<StoredDesign[]> => {
    const found: StoredDesign[] = [];
    const { store } = (await database()).transaction('designs');
    let cursor = await store.index('savedAt').openCursor(null, 'prev');
    while (cursor !== null && found.length < limit) {
      const design = repairDesignRecord(cursor.value);
      if (design.trashedAt === undefined) found.push(design);
      cursor = await cursor.continue();
    }
    return found;
  };
  const recover = async (isClosing = false): Promise<void> => {
    if (unsavedDesigns().length === 0) return;
    const transaction = (await database()).transaction('designs', 'readwrite');
    const { store } = transaction;
    const load = async (id: string): Promise<StoredDesign | undefined> => {
      const record: unknown = await store.get(id);
      return record === undefined ? undefined : repairDesignRecord(record);
    };
    const puts: Promise<unknown>[] = [];
    const parted: StoredDesign[] = [];
    const settled: string[] = [];
    // Read the list again, because another tab may have recovered the designs in the meantime.
    const left = unsavedDesigns();
    for (const one of left) {
      const design = recoverDesign(one, await load(one.design.id));
      const isApart = design?.id === one.key;
      // A closing page leaves a conflict copy for an open page to save, which can tell the user
      // about it.
      if (isApart && isClosing) continue;
      settled.push(one.key);
      if (design === undefined || (isApart && (await load(one.key)) !== undefined)) continue;
      if (isApart) parted.push(design);
      puts.push(store.put(design));
    }
    await Promise.all([...puts, transaction.done]);
    settled.forEach(removeUnsavedDesign);
    notifyListeners(left.map(({ design }) => design.id));
    parted.forEach(onParted);
  };
  watchUnsavedDesigns(
    () => void recover().catch(() => undefined),
    (id) => notifyListeners([id]),
  );
  const storage: DesignStorage = {
    async save(design, over) {
      const transaction = (await database()).transaction('designs', 'readwrite');
      const kept: unknown = await transaction.store.get(design.id);
      const theirs = kept === undefined ? undefined : repairDesignRecord(kept);
      if (theirs !== undefined && theirs.text !== design.text && !over.has(theirs.text)) {
        await transaction.done;
        return theirs;
      }
      await Promise.all([transaction.store.put(design), transaction.done]);
      notifyOtherTabs([design.id]);
      return undefined;
    },
    async saveAtOnce(design, over) {
      if (stashUnsavedDesign({ key: newId(), design, over: [...over] })) return recover(true);
      // `localStorage` is full or forbidden, and there is no time to compare with the stored text.
      // Overwriting is better than losing the edits.
      const transaction = (await database()).transaction('designs', 'readwrite');
      const put = transaction.store.put(design);
      transaction.commit();
      notifyOtherTabs([design.id]);
      await Promise.all([put, transaction.done]);
    },
    canSaveAtOnce: (design, over) => canStashUnsavedDesign({ design, over: [...over] }),
    async saveLater(design, over) {
      if (stashUnsavedDesign({ key: newId(), design, over: [...over] })) return recover();
      if ((await storage.save(design, over)) === undefined) return;
      const copy = { ...design, id: newId() };
      await storage.save(copy, over);
      onParted(copy);
    },
    recover,
    async load(id) {
      const found: unknown = await (await database()).get('designs', id);
      return found === undefined ? undefined : repairDesignRecord(found);
    },
    listNewest,
    async list() {
      const all: unknown[] = await (await database()).getAll('designs');
      return all.map(repairDesignRecord).toSorted((a, b) => b.savedAt - a.savedAt);
    },
    async change(id, make) {
      const transaction = (await database()).transaction('designs', 'readwrite');
      const design: unknown = await transaction.store.get(id);
      await Promise.all([
        design === undefined ? undefined : transaction.store.put(make(repairDesignRecord(design))),
        transaction.done,
      ]);
      notifyOtherTabs([id]);
    },
    async add(designs) {
      const transaction = (await database()).transaction('designs', 'readwrite');
      const taken = await Promise.all(designs.map(({ id }) => transaction.store.count(id)));
      const there: unknown[] = taken.some(Boolean) ? await transaction.store.getAll() : [];
      const { puts, added } = planDesignInserts(designs, there.map(repairDesignRecord), newId);
      await Promise.all([...puts.map((design) => transaction.store.put(design)), transaction.done]);
      notifyOtherTabs(puts.map(({ id }) => id));
      return added;
    },
    async remove(ids) {
      const transaction = (await database()).transaction('designs', 'readwrite');
      await Promise.all([...ids.map((id) => transaction.store.delete(id)), transaction.done]);
      for (const { key, design } of unsavedDesigns())
        if (ids.includes(design.id)) removeUnsavedDesign(key);
      notifyOtherTabs(ids);
    },
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  return storage;
}

/**
 * The channel between the tabs. It does not receive its own messages. Undefined if the browser blocks
 * site data: Firefox then refuses it, too.
 */
function openTabChannel(): BroadcastChannel | undefined {
  try {
    return new BroadcastChannel('quorate');
  } catch {
    return undefined;
  }
}

/** Decides what to write so that new designs are added and no existing one is overwritten. */
export function planDesignInserts(
  designs: readonly StoredDesign[],
  there: readonly StoredDesign[],
  newId: () => string,
): { readonly puts: readonly StoredDesign[]; readonly added: Added } {
  const taken = new Map(there.map((design) => [design.id, design]));
  const counts = { added: 0, copies: 0, known: 0 };
  const puts: StoredDesign[] = [];
  const ids: string[] = [];
  for (const design of designs) {
    const other = taken.get(design.id);
    // Look first at the design with the same id, then for a copy made by an earlier import.
    const same =
      other && [other, ...taken.values()].find((kept) => isDuplicateDesign(kept, design));
    if (same !== undefined) {
      counts.known += 1;
      ids.push(same.id);
      continue;
    }
    counts[other === undefined ? 'added' : 'copies'] += 1;
    const put = other === undefined ? design : { ...design, id: newId() };
    taken.set(put.id, put);
    puts.push(put);
    ids.push(put.id);
  }
  return { puts, added: { ...counts, ids } };
}

function isDuplicateDesign(kept: StoredDesign, design: StoredDesign): boolean {
  return (
    kept.trashedAt === undefined &&
    kept.name === design.name &&
    holdSameDesign(kept.text, design.text)
  );
}

/** Replaces damaged fields of a stored record with empty values. */
export function repairDesignRecord(record: unknown): StoredDesign {
  const { id, name, savedAt, text, trashedAt } = (record ?? {}) as Record<string, unknown>;
  return {
    id: String(id),
    name: typeof name === 'string' ? name : '',
    savedAt: isTime(savedAt) ? savedAt : 0,
    text: typeof text === 'string' ? text : '',
    ...(isTime(trashedAt) && { trashedAt }),
  };
}

/** Whether a value is a valid time for a date, in milliseconds since 1970. */
export function isTime(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value <= 8.64e15;
}

/** What the browser reports about the storage of this page. */
export interface StorageUse {
  /** Used and available bytes. Null if the browser does not report them. */
  readonly used: number | null;
  readonly quota: number | null;
  /** Whether the browser has promised not to evict the data. Null if it does not say. */
  readonly persisted: boolean | null;
}

/** How much this page stores, and whether the browser may delete it. Never rejects. */
export async function storageUse(): Promise<StorageUse> {
  const { storage } = navigator;
  const estimate = await storage?.estimate?.().catch(() => undefined);
  const persisted = await storage?.persisted?.().catch(() => undefined);
  return {
    used: estimate?.usage ?? null,
    quota: estimate?.quota ?? null,
    persisted: persisted ?? null,
  };
}

/**
 * Asks the browser not to evict our data, unless it would ask the user, as Firefox does. Returns
 * whether it has promised.
 */
export async function requestPersistenceQuietly(): Promise<boolean> {
  if (!navigator.userAgent.includes('Firefox')) return requestPersistence();
  return (await storageUse()).persisted === true;
}

/** Asks the browser not to evict our data. Returns false if it refuses. */
export async function requestPersistence(): Promise<boolean> {
  try {
    return (await navigator.storage?.persist?.()) ?? false;
  } catch {
    return false;
  }
}
