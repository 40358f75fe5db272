import { openDB, type DBSchema, type IDBPDatabase } from 'idb';

/**
 * Longest time in milliseconds to open a database. If another tab blocks it, the browser never
 * answers.
 */
const openTimeout = 8_000;

/**
 * Opens a database on first use, and again after the connection was lost. The connection closes
 * when another tab has a newer version of the app, which could not open the database otherwise.
 * Rejects if the browser forbids storage (private mode) or does not answer.
 */
export function lazyDatabase<Schema extends DBSchema>(
  name: string,
  create: (database: IDBPDatabase<Schema>) => void,
): () => Promise<IDBPDatabase<Schema>> {
  let opening: Promise<IDBPDatabase<Schema>> | undefined;
  const forget = (): void => {
    opening = undefined;
  };
  return () => {
    if (opening === undefined) {
      opening = withTimeout(
        openDB<Schema>(name, 1, {
          upgrade: create,
          terminated: forget,
          blocking: (_version, _blocked, event) => {
            (event.target as IDBDatabase).close();
            forget();
          },
        }),
      );
      opening.catch(forget);
    }
    return opening;
  };
}

function withTimeout<T>(answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const onTimeout = (): void => reject(new DOMException('no answer', 'TimeoutError'));
    const timer = setTimeout(onTimeout, openTimeout);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
