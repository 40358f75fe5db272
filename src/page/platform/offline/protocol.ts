/** Names and messages that the page and its service worker share. */

/**
 * The service worker's file. It must be next to index.html, because it controls only its own
 * folder.
 */
export const workerFile = 'service-worker.js';

/** `activate`: replace the previous build. `tidy`: remove builds that no page uses. */
export type WorkerMessage = 'activate' | 'tidy';

const lockPrefix = 'quorate runs ';

/** Name of the lock that an open page holds. `entry` is the URL of the script that started it. */
export function openPageLockName(entry: string): string {
  return lockPrefix + entry;
}

/** The scripts that started the open pages, from the names of all held locks. */
export function entryScriptsOfOpenPages(locks: readonly { readonly name?: string }[]): string[] {
  return locks.flatMap(({ name }) =>
    name?.startsWith(lockPrefix) ? [name.slice(lockPrefix.length)] : [],
  );
}
