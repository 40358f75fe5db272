import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { changedFiles, testsBeside } from './changed-files.ts';

it('takes edited, deleted and new files, or else those of the last commit', () => {
  const root = mkdtempSync(path.join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const author = ['-c', 'user.name=a', '-c', 'user.email=a@example.com'];
  const git = (...args: string[]) => execFileSync('git', [...author, ...args], { cwd: root });
  const commit = (...files: string[]): void => {
    for (const file of files) writeFileSync(path.join(root, file), file);
    git('add', '.');
    git('commit', '--no-gpg-sign', '--no-verify', '-m', 'A message');
  };
  git('init', '--quiet');
  commit('a.ts', 'b.ts');
  commit('c.ts');
  expect(changedFiles(root)).toEqual(['c.ts']);

  writeFileSync(path.join(root, 'a.ts'), 'edited');
  writeFileSync(path.join(root, '新.ts'), '');
  rmSync(path.join(root, 'b.ts'));
  expect(changedFiles(root)).toEqual(['a.ts', 'b.ts', '新.ts']);
});

it('chooses the tests of the same folder, and names the files without one', () => {
  const testFiles = ['src/a/x.test.ts', 'src/a/y.test.ts', 'src/a/b/z.test.ts', 'src/c/x.test.ts'];
  expect(testsBeside(['src/a/x.ts', 'src/d/x.ts'], testFiles)).toEqual({
    tests: ['src/a/x.test.ts', 'src/a/y.test.ts'],
    untested: ['src/d/x.ts'],
  });
});
