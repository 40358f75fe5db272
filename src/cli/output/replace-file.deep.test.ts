import {
  chmodSync,
  chownSync,
  linkSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { workInEmptyFolder } from '../testing/run-here.ts';
import { replaceFile } from './replace-file.ts';

workInEmptyFolder();
beforeEach(() => {
  for (const name of readdirSync('.')) rmSync(name, { recursive: true });
  writeFileSync('file', 'the old text');
});

const read = (path: string): string => readFileSync(path, 'utf8');

it('creates a file with its folder, and leaves no draft', async () => {
  await replaceFile('folder/new', 'new');
  expect([readdirSync('folder'), read('folder/new')]).toEqual([['new'], 'new']);
});

it('keeps hard links together', async () => {
  linkSync('file', 'link');
  await replaceFile('file', 'new');
  expect(readdirSync('.').map(read)).toEqual(['new', 'new']);
});

it.each(['Köln', '北京一区的设计，比旧的文本更长'])('writes all of “%s” in place', async (text) => {
  linkSync('file', 'link');
  await replaceFile('file', text);
  expect(readdirSync('.').map(read)).toEqual([text, text]);
});

it('keeps a file that has changed in the meantime', async () => {
  expect(await replaceFile('file', 'new', { isUnchanged: async () => false })).toBe(false);
  expect(readdirSync('.').map(read)).toEqual(['the old text']);
});

describe.skipIf(process.platform === 'win32')('with the modes and links of Unix', () => {
  it('gives the mode only to a new file', async () => {
    chmodSync('file', 0o660);
    for (const file of ['file', 'new']) await replaceFile(file, 'new', { mode: 0o700 });
    expect(['file', 'new'].map((file) => statSync(file).mode & 0o777)).toEqual([0o660, 0o700]);
  });

  it.each(['file', 'missing'])('writes through a symbolic link to %s', async (target) => {
    symlinkSync(target, 'link');
    await replaceFile('link', 'new');
    expect([lstatSync('link').isSymbolicLink(), read(target)]).toEqual([true, 'new']);
  });

  it.runIf(process.getuid?.() === 0)('leaves a file to its owner', async () => {
    chownSync('file', 1234, 1234);
    await replaceFile('file', 'new');
    expect([statSync('file').uid, read('file')]).toEqual([1234, 'new']);
  });
});
