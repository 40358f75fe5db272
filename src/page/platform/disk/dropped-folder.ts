import { isSkippedInFolder, mostFolderFiles } from '../../../import/open/folder-files.ts';

/**
 * Returns the files in a dropped folder and its subfolders, named by their paths. It stops at one
 * file more than the limit, so that the caller can refuse the folder.
 */
export async function filesInFolder(folder: FileSystemDirectoryEntry): Promise<readonly File[]> {
  const files: Promise<File>[] = [];
  const open = [folder];
  // The loop also visits the folders that are added while it runs.
  for (const each of open) {
    for (const entry of await entriesOf(each)) {
      if (isSkippedInFolder(entry.name)) continue;
      if (entry.isDirectory) open.push(entry as FileSystemDirectoryEntry);
      else files.push(fileOf(entry as FileSystemFileEntry));
      if (files.length > mostFolderFiles) return Promise.all(files);
    }
  }
  return Promise.all(files);
}

/**
 * Names the files of a folder from the file dialog by their paths, and filters and sorts them as
 * `filesInFolder` does.
 */
export function filesInChosenFolder(chosen: readonly File[]): readonly File[] {
  return chosen
    .map((file) => ({ file, parts: file.webkitRelativePath.split('/') }))
    .filter(({ parts }) => !parts.slice(1).some(isSkippedInFolder))
    .toSorted(
      ({ parts: a }, { parts: b }) => a.length - b.length || (a.join('\0') < b.join('\0') ? -1 : 1),
    )
    .map(({ file, parts }) => new File([file], parts.join('/'), { type: file.type }));
}

/** Lists a folder by name. It loops, because `readEntries` returns batches until an empty one. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((resolve) =>
      reader.readEntries(resolve, () => resolve([])),
    );
    if (part.length === 0) return entries.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    entries.push(...part);
  }
}

/** Returns an empty file if the file cannot be read. */
async function fileOf(entry: FileSystemFileEntry): Promise<File> {
  const path = entry.fullPath.replace(/^\//, '');
  return new Promise((resolve) =>
    entry.file(
      (file) => resolve(new File([file], path, { type: file.type })),
      () => resolve(new File([], path)),
    ),
  );
}
