/** Chooses the tests of `npm run check`. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';

/**
 * The files that differ from the last commit, including new and deleted ones. If there are none,
 * the files of the last commit.
 */
export function changedFiles(root: string) {
  const list = (command: string, ...args: string[]): string[] =>
    execFileSync('git', [command, '-z', ...args], { cwd: root, encoding: 'utf8' })
      .split('\0')
      .filter(Boolean);
  const names = ['--name-only', '--no-renames'];
  const changed = [
    ...list('diff', ...names, 'HEAD'),
    ...list('ls-files', '--others', '--exclude-standard'),
  ];
  return changed.length > 0 ? changed : list('show', ...names, '--first-parent', '--format=');
}

/**
 * Those of `testFiles` that are in the folder of a changed file, and the changed files whose folder
 * has none.
 */
export function testsBeside(changed: readonly string[], testFiles: readonly string[]) {
  const folders = new Set(changed.map((file) => path.dirname(file)));
  const tests = testFiles.filter((file) => folders.has(path.dirname(file)));
  const tested = new Set(tests.map((file) => path.dirname(file)));
  return { tests, untested: changed.filter((file) => !tested.has(path.dirname(file))) };
}

/** Whether a file has slow or property tests, which `npm run check` leaves out. */
export function isLongTest(file: string) {
  return /\.(?:slow|property)\.test\.tsx?$/.test(file);
}
