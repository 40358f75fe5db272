import { canWriteFiles } from '../platform/disk/file-pickers.ts';
import type { Disk, DiskParts } from './disk.ts';

/** Set once `quorate open` has been used at this address. */
const servedKey = 'quorate.served';

const hasLink = (): boolean => location.hash.startsWith('#file=');

function hasServedFiles(): boolean {
  try {
    if (hasLink()) localStorage.setItem(servedKey, '');
    return localStorage.getItem(servedKey) !== null;
  } catch {
    return hasLink();
  }
}

/** Access to the user's files, loaded after the page. Null if the page cannot write to any. */
export function diskAccess(parts: DiskParts): Disk | null {
  const isServed = hasServedFiles();
  // An address of `quorate open` that is pasted into an open page does not load it again.
  addEventListener('hashchange', () => {
    if (hasLink()) location.reload();
  });
  if (!canWriteFiles() && !isServed) return null;
  let loading: Promise<Disk> | undefined;
  const load = (): Promise<Disk> => {
    loading ??= import('./disk.ts').then(({ startDisk }) => startDisk(parts));
    // Try again next time: the network may be back.
    loading.catch(() => {
      loading = undefined;
    });
    return loading;
  };
  setTimeout(() => void load().catch(() => undefined), isServed ? 0 : 1000);
  // It explains that `quorate open` has stopped, and could no longer be loaded then.
  if (isServed) import('./disk-changed-dialog.tsx').catch(() => undefined);
  return {
    save: async () => (await load()).save(),
    saveAs: async () => (await load()).saveAs(),
    open: async (handle, showNew) => (await load()).open(handle, showNew),
    knows: async (handle) => (await load()).knows(handle),
    settle: async (choice) => (await load()).settle(choice),
    forget: async (designId) => (await load()).forget(designId),
  };
}
