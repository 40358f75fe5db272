import type { DBSchema } from 'idb';
import { lazyDatabase } from './database.ts';
import type { PackedFiles } from './packed-files.ts';

/** The last downloaded bundle of a design. */
export interface StoredExport {
  readonly designId: string;
  /** Milliseconds since 1970. */
  readonly exportedAt: number;
  readonly hash: string;
  readonly packed: PackedFiles;
}

interface ExportSchema extends DBSchema {
  exports: { key: string; value: StoredExport; indexes: { exportedAt: number } };
}

export interface ExportStorage {
  save(row: StoredExport): Promise<void>;
  load(designId: string): Promise<StoredExport | undefined>;
  remove(designId: string): Promise<void>;
}

/** Number of designs whose last bundle is stored. */
const mostKept = 20;
/** Largest compressed size of a stored bundle, in bytes. */
const mostBytes = 16 * 1024 * 1024;

/**
 * Stores the last bundle of each design in IndexedDB, up to a fixed number of designs. Calls reject
 * without storage.
 */
export function openExportStorage(name = 'quorate-exports'): ExportStorage {
  const database = lazyDatabase<ExportSchema>(name, (db) => {
    const store = db.createObjectStore('exports', { keyPath: 'designId' });
    store.createIndex('exportedAt', 'exportedAt');
  });
  return {
    async save(row) {
      if (row.packed.byteLength > mostBytes)
        throw new RangeError('the bundle is too large to keep');
      const transaction = (await database()).transaction('exports', 'readwrite');
      const { store } = transaction;
      await store.put(row);
      const keys = await store.index('exportedAt').getAllKeys();
      await Promise.all(
        keys.slice(0, Math.max(0, keys.length - mostKept)).map((key) => store.delete(key)),
      );
      await transaction.done;
    },
    async load(designId) {
      return (await database()).get('exports', designId);
    },
    async remove(designId) {
      await (await database()).delete('exports', designId);
    },
  };
}
