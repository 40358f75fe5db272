import { resolve } from 'node:path';
import { designsBelow, isFolder } from '../files-below.ts';
import { isLink } from '../read-bytes.ts';

/**
 * The designs that the arguments name, each once. A folder stands for the topology files in it and
 * in its subfolders. A folder without one holds the files of a cluster.
 */
export async function designFiles(paths: readonly string[]): Promise<readonly string[]> {
  const found = new Map<string, string>();
  const add = (path: string): void => {
    const key = path === '-' || isLink(path) ? path : resolve(path);
    if (!found.has(key)) found.set(key, path);
  };
  for (const path of paths) {
    const designs = (await isFolder(path)) ? await designsBelow(path) : [];
    for (const file of designs.length > 0 ? designs : [path]) add(file);
  }
  return [...found.values()];
}
