import { resolve } from 'node:path';
import { designsBelow, isFolder } from '../input/files-below.ts';
import { isShareLinkArgument } from '../input/read-bytes.ts';

/**
 * Expands the arguments into design paths, without duplicates. A folder is replaced by the design
 * files below it. If it has none, it is kept, to be imported as config files.
 */
export async function expandDesignPaths(paths: readonly string[]): Promise<readonly string[]> {
  const found = new Map<string, string>();
  const add = (path: string): void => {
    const key = path === '-' || isShareLinkArgument(path) ? path : resolve(path);
    if (!found.has(key)) found.set(key, path);
  };
  for (const path of paths) {
    const designs = (await isFolder(path)) ? await designsBelow(path) : [];
    for (const file of designs.length > 0 ? designs : [path]) add(file);
  }
  return [...found.values()];
}
