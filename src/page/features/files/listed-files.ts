import type { BundleChanges } from '../../../change/compare-bundles.ts';
import type { AbsentFile } from '../../../bundle/notes.ts';
import type { BundleFile } from '../../../bundle/exporter.ts';

/** An entry in the list: a written file, one that cannot be written, or one that was removed. */
export type ListedFile =
  | { readonly state: 'written'; readonly path: string; readonly file: BundleFile }
  | { readonly state: 'absent'; readonly path: string; readonly absent: AbsentFile }
  | { readonly state: 'removed'; readonly path: string; readonly file: BundleFile };

/**
 * All files that the panel shows, by path.
 *
 * @param before the files of the bundle that `changes` compares with
 */
export function listedFiles(
  files: readonly BundleFile[],
  absent: readonly AbsentFile[],
  changes: BundleChanges,
  before: readonly BundleFile[],
): readonly ListedFile[] {
  const listed = new Map<string, ListedFile>();
  const removed = new Set(changes.removed);
  for (const file of before) {
    if (removed.has(file.path)) listed.set(file.path, { state: 'removed', path: file.path, file });
  }
  // If a removed file cannot be written, show that reason instead.
  for (const each of absent) {
    listed.set(each.path, { state: 'absent', path: each.path, absent: each });
  }
  for (const file of files) listed.set(file.path, { state: 'written', path: file.path, file });
  return [...listed.values()].toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

/** Whether a file differs from the exported one. */
export function isChanged(listed: ListedFile, changes: BundleChanges): boolean {
  return listed.state === 'written'
    ? changes.files.has(listed.path)
    : changes.removed.includes(listed.path);
}
