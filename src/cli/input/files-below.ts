import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { isSkippedInFolder } from '../../import/open/folder-files.ts';
import { isDesignFile } from './is-design-file.ts';

/**
 * Files of a folder and its subfolders, sorted by name within each folder. Skips hidden files,
 * symbolic links and installed packages.
 */
export async function* filesBelow(folder: string): AsyncGenerator<string> {
  const open = [folder];
  for (let at = open.shift(); at !== undefined; at = open.shift()) {
    const entries = await readdir(at, { withFileTypes: true });
    for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
      if (isSkippedInFolder(entry.name)) continue;
      const path = join(at, entry.name);
      if (entry.isDirectory()) open.push(path);
      else if (entry.isFile()) yield path;
    }
  }
}

export async function isFolder(path: string): Promise<boolean> {
  const found = await stat(path).catch(() => undefined);
  return found?.isDirectory() === true;
}

/** The design files in a folder and its subfolders. */
export async function designsBelow(folder: string): Promise<string[]> {
  const designs = [];
  for await (const file of filesBelow(folder))
    if (await isDesignFile(basename(file), () => readFile(file))) designs.push(file);
  return designs;
}

export const markdownPagePattern = /\.(?:md|mdx|markdown)$/i;
