/** Chooses the tests of `npm run check`. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';

/**
 * The files that differ from the last commit, including new and deleted ones. If there are none,
 * the files of the last commit.
 *
 * @param {string} root
 */
export function changedFiles(root) {
  /** @type {(command: string, ...args: string[]) => string[]} */
  const list = (command, ...args) =>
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
 *
 * @param {readonly string[]} changed
 * @param {readonly string[]} testFiles
 */
export function testsBeside(changed, testFiles) {
  const folders = new Set(changed.map((file) => path.dirname(file)));
  const tests = testFiles.filter((file) => folders.has(path.dirname(file)));
  const tested = new Set(tests.map((file) => path.dirname(file)));
  return { tests, untested: changed.filter((file) => !tested.has(path.dirname(file))) };
}

/**
 * Whether a file has slow or property tests, which `npm run check` leaves out.
 *
 * @param {string} file
 */
export function isLongTest(file) {
  return /\.(?:slow|property)\.test\.tsx?$/.test(file);
}
