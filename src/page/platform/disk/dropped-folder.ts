/** Number of files that are read. A folder with more is not a folder of configs. */
const mostFiles = 500;

/**
 * Returns the files in a dropped folder and its subfolders, named by their paths. Hidden files and
 * `node_modules` are skipped.
 */
export async function filesInFolder(folder: FileSystemDirectoryEntry): Promise<readonly File[]> {
  const files: File[] = [];
  const open = [folder];
  // The loop also visits the folders that are added while it runs.
  for (const each of open) {
    for (const entry of await entriesOf(each)) {
      if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
      if (entry.isDirectory) open.push(entry as FileSystemDirectoryEntry);
      else files.push(await fileOf(entry as FileSystemFileEntry));
      if (files.length >= mostFiles) return files;
    }
  }
  return files;
}

/** `readEntries` returns a folder in parts and ends with an empty one. */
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
