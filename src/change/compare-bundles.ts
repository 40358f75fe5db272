import type { BundleFile } from '../bundle/exporter.ts';
import { changedLines, type LineChange } from './changed-lines.ts';
import { diffHunks, type DiffHunk } from './line-diff.ts';

/** The parts of a bundle that are compared. */
export interface BundleState {
  readonly files: readonly BundleFile[];
  /** Hash of the design (see `Bundle`). */
  readonly hash: string;
}

export interface FileChange extends LineChange {
  /** Whether the previous bundle did not have the file. */
  readonly isNew: boolean;
}

export interface BundleChanges {
  /** Of the files that changed, by path. */
  readonly files: ReadonlyMap<string, FileChange>;
  /** Paths of files that are no longer written. */
  readonly removed: readonly string[];
}

/**
 * Returns the files that differ between two bundles. The first line of every file contains the hash
 * of the design, which changes with every edit. A file with no other difference does not count.
 */
export function compareBundles(before: BundleState, after: BundleState): BundleChanges {
  const old = new Map(before.files.map((file) => [file.path, file]));
  const files = new Map<string, FileChange>();
  for (const { path, content, mode } of after.files) {
    const was = old.get(path);
    old.delete(path);
    const text = was?.content.replaceAll(before.hash, after.hash) ?? '';
    if (was !== undefined && text === content && was.mode === mode) continue;
    files.set(path, { ...changedLines(text, content), isNew: was === undefined });
  }
  return { files, removed: [...old.keys()] };
}

/** Returns the differences in one file, ignoring the hash of the design. */
export function fileHunks(before: BundleState, after: BundleState, path: string): DiffHunk[] {
  const content = (files: readonly BundleFile[]): string =>
    files.find((file) => file.path === path)?.content ?? '';
  return diffHunks(content(before.files).replaceAll(before.hash, after.hash), content(after.files));
}

/** A file that differs, with its differences. */
export interface FileDiff {
  readonly path: string;
  readonly kind: 'changed' | 'added' | 'removed';
  /** Numbers of added and removed lines. Both are 0 if only the permissions have changed. */
  readonly plus: number;
  readonly minus: number;
  readonly hunks: readonly DiffHunk[];
}

/** Every file that differs between two bundles: the hosts' first, each group by path. */
export function diffBundles(before: BundleState, after: BundleState): FileDiff[] {
  const old = new Map(before.files.map((file) => [file.path, file]));
  const now = new Map(after.files.map((file) => [file.path, file]));
  const { files, removed } = compareBundles(before, after);
  const text = (file: BundleFile | undefined): string =>
    file?.content.replaceAll(before.hash, after.hash) ?? '';
  const diffs = [...files.keys(), ...removed].map((path): FileDiff => {
    const hunks = diffHunks(text(old.get(path)), now.get(path)?.content ?? '');
    const count = (kind: 'added' | 'removed'): number =>
      hunks.reduce((sum, { lines }) => sum + lines.filter((line) => line.kind === kind).length, 0);
    return {
      path,
      kind: !now.has(path) ? 'removed' : files.get(path)?.isNew === true ? 'added' : 'changed',
      plus: count('added'),
      minus: count('removed'),
      hunks,
    };
  });
  const place = ({ path }: FileDiff): string => (path.startsWith('hosts/') ? '0' : '1') + path;
  return diffs.toSorted((a, b) => (place(a) < place(b) ? -1 : 1));
}
