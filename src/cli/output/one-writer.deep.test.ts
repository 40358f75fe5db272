import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';

const cli = join(import.meta.dirname, '..');
const sources = readdirSync(cli, { recursive: true, withFileTypes: true })
  .map(({ parentPath, name }) => relative(cli, join(parentPath, name)).replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|^testing\//.test(path))
  .toSorted();
const filesWhere = (test: (text: string) => boolean): string[] =>
  sources.filter((path) => test(readFileSync(join(cli, path), 'utf8')));

/** Lists what is allowed, so that `open`, `cp`, `* as fs` and `import()` count as writing. */
const onlyReads =
  /import \{(?:\s*(?:exists|l?stat|readdir|readFile|realpath)(?:Sync)?,?)+\s*\} from '[^']+'/g;

it('lets only the writer change files. Commands call writeOutput or prepareOutput', () => {
  const mayWrite = (text: string): boolean =>
    /'(?:node:)?(?:fs|fs\/promises|child_process)'/.test(text.replace(onlyReads, ''));
  expect(filesWhere(mayWrite)).toEqual([
    'base/git.ts',
    'output/replace-file.ts',
    'output/save-copies.ts',
    'serve/open-in-browser.ts',
  ]);
});

it('writes without a copy only where the user edits in place, or a file is proven safe', () => {
  const skipsCopy = /\b(?:replaceFile|removeFile|inPlace)\(|'expendable'|\bforce: true/;
  expect(filesWhere((text) => skipsCopy.test(text))).toEqual([
    'check/check-fix.ts',
    'edit/edit-file.ts',
    'output/bundle-output.ts',
    'output/leftover-files.ts',
    'output/replace-diagrams.ts',
    'output/replace-file.ts',
    'output/replace-rules.ts',
    'output/write-designs.ts',
    'output/write-output.ts',
    'serve/open-in-browser.ts',
    'serve/served-file.ts',
  ]);
});
