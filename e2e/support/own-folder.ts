import type { Page } from '@playwright/test';

/**
 * The pickers answer with files of the page's own folder, which are handles like any other. As in the
 * browser, a file to open may be read, and a file to save may also be written. Anything else is
 * allowed by `requestPermission`, until the page reloads.
 */
export function pickFromOwnFolder(): void {
  const file = async (name: string, create = false): Promise<FileSystemFileHandle> =>
    (await navigator.storage.getDirectory()).getFileHandle(name, { create });
  const allowed = new Set<string>();
  const allow = ({ mode }: { mode: string }): void => {
    allowed.add('read').add(mode);
  };
  Object.assign(window, {
    showOpenFilePicker: async () => {
      allow({ mode: 'read' });
      return [await file('prod.topology.yaml')];
    },
    showSaveFilePicker: async ({ suggestedName }: { suggestedName: string }) => {
      allow({ mode: 'readwrite' });
      return file(suggestedName, true);
    },
  });
  Object.assign(FileSystemFileHandle.prototype, {
    queryPermission: async ({ mode }: { mode: string }) =>
      allowed.has(mode) ? 'granted' : 'prompt',
    requestPermission: async (wanted: { mode: string }) => {
      allow(wanted);
      return 'granted';
    },
  });
}

/** As another program writes to the file. */
export function writeOwnFile(page: Page, name: string, text: string): Promise<void> {
  return page.evaluate(
    async ([path, content]) => {
      const folder = await navigator.storage.getDirectory();
      const stream = await (await folder.getFileHandle(path, { create: true })).createWritable();
      await stream.write(content);
      await stream.close();
    },
    [name, text] as const,
  );
}

/** Returns the content of a file. Empty while the browser replaces it. */
export function readOwnFile(page: Page, name: string): Promise<string> {
  return page.evaluate(async (path) => {
    const folder = await navigator.storage.getDirectory();
    try {
      return await (await (await folder.getFileHandle(path)).getFile()).text();
    } catch {
      return '';
    }
  }, name);
}
