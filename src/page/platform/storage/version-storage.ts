import type { DBSchema } from 'idb';
import { lazyDatabase } from './database.ts';

/**
 * - `user`: saved by the user, or by an import or a pasted list.
 * - `restore`: saved automatically before the design is replaced, or from its undo history.
 * - `export`: saved by a download of the zip or of a plan. Without a name, it is named by its date.
 */
export type VersionOrigin = 'user' | 'restore' | 'export';

/** A saved version of a design. Its text never changes. */
export interface StoredVersion {
  readonly id: string;
  readonly designId: string;
  readonly name: string;
  readonly note: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  readonly origin: VersionOrigin;
  /** The document as `writeDocument` prints it. */
  readonly text: string;
  /** The user's last answer to whether the cluster runs this version. Absent if it is newer than that. */
  readonly isRunning?: boolean;
}

/**
 * Versions stored per design. At the limit, a manual save is refused. An automatic one replaces the
 * oldest of its origin, except the running one.
 */
export const versionLimits = { byHand: 50, automatic: 10 } as const;

/** The design already has the maximum number of manually saved versions. */
export class TooManyVersionsError extends Error {
  constructor() {
    super(`a design keeps at most ${versionLimits.byHand} versions`);
    this.name = 'TooManyVersionsError';
  }
}

export interface VersionStorage {
  /** The versions of one design, newest first. */
  list(designId: string): Promise<StoredVersion[]>;
  /**
   * Adds a version. At the limit, an automatic one replaces the oldest of the same origin. Rejects
   * with {@link TooManyVersionsError}, or with the browser's error if the storage is full.
   */
  add(version: StoredVersion): Promise<void>;
  describe(id: string, words: Pick<StoredVersion, 'name' | 'note'>): Promise<void>;
  /** Stores that the cluster runs `running`, and none of the other `offered` versions. */
  setRunning(running: StoredVersion, offered: readonly StoredVersion[]): Promise<void>;
  remove(id: string): Promise<void>;
}

interface VersionSchema extends DBSchema {
  versions: { key: string; value: StoredVersion; indexes: { designId: string } };
}

/**
 * Stores versions in a separate IndexedDB database, so that older builds of the app can still open
 * the designs. Each call is one transaction and rejects if the browser forbids storage.
 */
export function openVersionStorage(name = 'quorate-versions'): VersionStorage {
  const database = lazyDatabase<VersionSchema>(name, (db) => {
    db.createObjectStore('versions', { keyPath: 'id' }).createIndex('designId', 'designId');
  });
  let adopted: Promise<void> | undefined;
  const storage: VersionStorage = {
    async list(designId) {
      // Migrate the exports of earlier releases once. After a failure, the next page load tries
      // again.
      adopted ??= import('./old-exports.ts')
        .then(({ migrateOldExports }) => migrateOldExports((version) => storage.add(version)))
        .catch(() => undefined);
      await adopted;
      return newestFirst(
        await (await database()).getAllFromIndex('versions', 'designId', designId),
      );
    },
    async add(version) {
      const transaction = (await database()).transaction('versions', 'readwrite');
      const { store } = transaction;
      const others = await store.index('designId').getAll(version.designId);
      const surplus = versionsToDelete(others, version);
      if (surplus === undefined) {
        transaction.abort();
        await transaction.done.catch(() => undefined);
        throw new TooManyVersionsError();
      }
      await Promise.all([
        ...surplus.map(({ id }) => store.delete(id)),
        store.put(version),
        transaction.done,
      ]);
    },
    async describe(id, words) {
      const transaction = (await database()).transaction('versions', 'readwrite');
      const version = await transaction.store.get(id);
      await Promise.all([
        version === undefined ? undefined : transaction.store.put({ ...version, ...words }),
        transaction.done,
      ]);
    },
    async setRunning(running, offered) {
      const transaction = (await database()).transaction('versions', 'readwrite');
      const { store } = transaction;
      const stored = await store.index('designId').getAll(running.designId);
      await Promise.all([
        ...answeredVersions(stored, running, offered).map((version) => store.put(version)),
        transaction.done,
      ]);
    },
    async remove(id) {
      await (await database()).delete('versions', id);
    },
  };
  return storage;
}

/** Newest first. Versions with the same time are sorted by id, descending. */
export function newestFirst(versions: readonly StoredVersion[]): StoredVersion[] {
  return versions.toSorted((a, b) => b.savedAt - a.savedAt || (a.id < b.id ? 1 : -1));
}

/** Versions to delete so that a new one can be added. Undefined if it cannot be added. */
export function versionsToDelete(
  others: readonly StoredVersion[],
  version: StoredVersion,
): readonly StoredVersion[] | undefined {
  const byHand = version.origin === 'user';
  const alike = newestFirst(
    others.filter(({ id, origin }) => id !== version.id && origin === version.origin),
  );
  if (byHand) return alike.length >= versionLimits.byHand ? undefined : [];
  return alike.slice(versionLimits.automatic - 1).filter(({ isRunning }) => isRunning !== true);
}

/**
 * The records that `setRunning` writes. A version that another tab saved in the meantime was not
 * offered, so it stays without an answer.
 */
export function answeredVersions(
  stored: readonly StoredVersion[],
  running: StoredVersion,
  offered: readonly StoredVersion[],
): StoredVersion[] {
  // A repeated import keeps its id.
  const isSame = (a: StoredVersion, b: StoredVersion): boolean =>
    a.id === b.id && a.savedAt === b.savedAt;
  const rejected = stored.filter(
    (each) =>
      !isSame(each, running) &&
      (each.isRunning === true || offered.some((other) => isSame(each, other))),
  );
  const chosen = stored.find(({ id }) => id === running.id) ?? running;
  return [
    ...rejected.map((each) => ({ ...each, isRunning: false })),
    ...(isSame(chosen, running) ? [{ ...chosen, isRunning: true }] : []),
  ];
}
