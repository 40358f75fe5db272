import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../..');

const foldersIn = (folder: string): string[] =>
  readdirSync(path.join(root, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('__'))
    .map(({ name }) => `${folder}/${name}`);

const upper = foldersIn('src');
const middle = upper.filter((folder) => folder !== 'src/testing').flatMap(foldersIn);

describe.each([...upper, ...middle, ...foldersIn('src/page/features'), 'tools', 'e2e'])(
  '%s',
  (folder) => {
    const readme = (): string => readFileSync(path.join(root, folder, 'README.md'), 'utf8');

    it('says in five lines which question it answers, and where to begin', () => {
      expect(readme()).toMatch(/^\*\*.+\?\*\*\n\n.*Begin with /);
      expect(readme().trimEnd().split('\n').length).toBeLessThanOrEqual(5);
    });

    it('names only files that exist', () => {
      const named = Array.from(
        readme().matchAll(/`([\w/-]*[./][\w./-]*)`/g),
        ([, file = '']) => file,
      );
      expect(named.filter((file) => !existsSync(path.join(root, folder, file)))).toEqual([]);
    });
  },
);
