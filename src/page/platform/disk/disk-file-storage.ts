import type { DBSchema } from 'idb';
import { lazyDatabase } from '../storage/database.ts';
import type { FileHandle } from './file-handle.ts';

/** The file that a design is saved in, in addition to this browser. */
export interface DiskFile {
  readonly designId: string;
  readonly handle: FileHandle;
  /**
   * Text that was last read from or written to the file, and the next text while it is being
   * written. Any other text in the file comes from another program.
   */
  readonly texts: readonly string[];
}

interface DiskFileSchema extends DBSchema {
  files: { key: string; value: DiskFile };
}

export interface DiskFileStorage {
  load(designId: string): Promise<DiskFile | undefined>;
  save(file: DiskFile): Promise<void>;
  remove(designId: string): Promise<void>;
  /** The design that is saved in this file. */
  designOf(handle: FileHandle): Promise<string | undefined>;
}

/** Stores file handles in IndexedDB, so that they survive a reload. Rejects without storage. */
export function openDiskFileStorage(name = 'quorate-files'): DiskFileStorage {
  const database = lazyDatabase<DiskFileSchema>(name, (db) => {
    db.createObjectStore('files', { keyPath: 'designId' });
  });
  return {
    load: async (designId) => (await database()).get('files', designId),
    async save(file) {
      await (await database()).put('files', file);
    },
    async remove(designId) {
      await (await database()).delete('files', designId);
    },
    async designOf(handle) {
      for (const file of await (await database()).getAll('files')) {
        if (await isSameFile(file.handle, handle)) return file.designId;
      }
      return undefined;
    },
  };
}

async function isSameFile(one: FileHandle, other: FileHandle): Promise<boolean> {
  if (one.kind === 'served') return other.kind === 'served' && one.id === other.id;
  return other.kind !== 'served' && one.isSameEntry(other);
}
