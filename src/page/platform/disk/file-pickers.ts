/** File System Access API (WICG). TypeScript has no types for it. */
interface FilePickers {
  showOpenFilePicker(options: { readonly multiple: boolean }): Promise<FileSystemFileHandle[]>;
  showSaveFilePicker(options: {
    readonly suggestedName: string;
    readonly types: readonly FileType[];
  }): Promise<FileSystemFileHandle>;
}

interface FileType {
  readonly description: string;
  /** File name extensions by media type. */
  readonly accept: Readonly<Record<string, readonly string[]>>;
}

interface DroppedItem {
  getAsFileSystemHandle(): Promise<FileSystemHandle | null>;
}

interface Permissions {
  queryPermission(how: { readonly mode: 'read' | 'readwrite' }): Promise<PermissionState>;
  requestPermission(how: { readonly mode: 'read' | 'readwrite' }): Promise<PermissionState>;
}

/** The browser's file pickers, which return writable files. Undefined if it has none. */
function filePickers(): FilePickers | undefined {
  const { showSaveFilePicker } = window as Partial<FilePickers>;
  return showSaveFilePicker === undefined ? undefined : (window as unknown as FilePickers);
}

/** Whether this browser allows pages to write to files that the user has chosen. */
export function canWriteFiles(): boolean {
  return filePickers() !== undefined;
}

/** Chosen files, each with the handle to write to it. Null if there is no handle. */
export type FilesOnDisk = ReadonlyMap<File, FileSystemFileHandle | null>;

/**
 * Lets the user choose writable files. Returns undefined if the browser does not support this, and
 * an empty map if the user cancels.
 */
export async function pickFiles(): Promise<FilesOnDisk | undefined> {
  const handles = await defaultIfCancelled(
    filePickers()?.showOpenFilePicker({ multiple: true }),
    [],
  );
  if (handles === undefined) return undefined;
  const files = new Map<File, FileSystemFileHandle>();
  for (const handle of handles) files.set(await handle.getFile(), handle);
  return files;
}

/**
 * Returns the dropped files, including those in folders. Call it in the event handler itself,
 * because the event loses its data right after.
 */
export async function droppedFiles(transfer: DataTransfer | null): Promise<FilesOnDisk> {
  const items = Array.from(transfer?.items ?? []).filter(({ kind }) => kind === 'file');
  const dropped = items.map((item) => {
    const { getAsFileSystemHandle } = item as DataTransferItem & Partial<DroppedItem>;
    const entry = item.webkitGetAsEntry();
    return { entry, file: item.getAsFile(), handle: getAsFileSystemHandle?.call(item) };
  });
  const files = new Map<File, FileSystemFileHandle | null>();
  for (const { entry, file, handle } of dropped) {
    const found = await handle?.catch(() => null);
    if (entry?.isDirectory === true) {
      const { filesInFolder } = await import('./dropped-folder.ts');
      const inside = await filesInFolder(entry as FileSystemDirectoryEntry);
      for (const each of inside) files.set(each, null);
    } else if (file !== null)
      files.set(file, found?.kind === 'file' ? (found as FileSystemFileHandle) : null);
  }
  return files;
}

/** Lets the user choose a file to write to. Undefined if the user cancels. */
export function pickFileToSave(suggestedName: string): Promise<FileSystemFileHandle | undefined> {
  const types = [
    { description: 'YAML', accept: { 'application/yaml': ['.yaml', '.yml'] } },
    { description: 'JSON', accept: { 'application/json': ['.json'] } },
  ];
  return defaultIfCancelled(filePickers()?.showSaveFilePicker({ suggestedName, types }), undefined);
}

async function defaultIfCancelled<T, U>(
  choice: Promise<T> | undefined,
  cancelled: U,
): Promise<T | U | undefined> {
  try {
    return await choice;
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') return cancelled;
    throw error;
  }
}

/**
 * Whether the page may read or write a file. With `ask`, the user is asked, which needs a click or
 * key press.
 */
export async function hasFilePermission(
  handle: FileSystemFileHandle,
  mode: 'read' | 'readwrite',
  ask = false,
): Promise<boolean> {
  const file = handle as FileSystemFileHandle & Permissions;
  const state = await (ask ? file.requestPermission({ mode }) : file.queryPermission({ mode }));
  return state === 'granted';
}
