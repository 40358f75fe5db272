/**
 * The most files in an imported folder. A larger one is refused, because a part of it would give a
 * wrong design.
 */
export const mostFolderFiles = 5_000;

/** Whether a folder import skips this entry: hidden files and `node_modules`. */
export function isSkippedInFolder(name: string): boolean {
  return name.startsWith('.') || name === 'node_modules';
}
