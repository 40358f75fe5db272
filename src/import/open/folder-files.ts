/** A folder with more files is refused, because a part of it would give a wrong design. */
export const mostFolderFiles = 5_000;

/** Hidden files and installed packages say nothing about a cluster. */
export function isSkippedInFolder(name: string): boolean {
  return name.startsWith('.') || name === 'node_modules';
}
