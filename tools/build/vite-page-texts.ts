/**
 * Translations that a page needs at its start: `zh.json?for=app/main.tsx` has only the texts in the
 * sources that this module imports without waiting for a use of them. The whole file follows.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';

const SOURCES = path.resolve(import.meta.dirname, '../../src/page');
/** The designer loads its canvas and the templates later, but must not wait for more texts then. */
const LATER = new Map([
  ['app/main.tsx', ['features/canvas/canvas.tsx', 'features/canvas/view/template-tiles.tsx']],
]);
/** A worker makes the verdict, but the page translates it. */
const VERDICT = ['statement/describe-survival.ts', 'unknown/network-needs.ts'].map((file) =>
  path.resolve(SOURCES, '../verdict', file),
);
const WORDS_OF_VERDICT = /verdict.(?:statement|unknown|analysis.(?:counted|describe-))|join-list/;

/**
 * The code of a module and of all that it imports.
 *
 * @param only the files to follow
 */
function codeFrom(entry: string, only = /./) {
  const files = new Set([entry]);
  const code = [];
  // The loop also visits files that are added while it runs.
  for (const file of files) {
    const text = readFileSync(file, 'utf8');
    code.push(text);
    for (const [, source = ''] of text.matchAll(/^(?!import type).*? from '(\.[^']+\.tsx?)';$/gm)) {
      const imported = path.resolve(path.dirname(file), source);
      if (only.test(imported) && existsSync(imported)) files.add(imported);
    }
  }
  return code.join('\n');
}

/** The translations of the texts in some code. */
function textsIn(texts: Readonly<Record<string, string>>, code: string) {
  const strings = new Set(Array.from(code.matchAll(/'((?:[^'\\\n]|\\.)*)'/g), ([, text]) => text));
  const has = (name: string) => strings.has(name.replace(/ \[[^\]]+\]$/, ''));
  return Object.fromEntries(Object.entries(texts).filter(([name]) => has(name)));
}

export function pageTexts(): Plugin {
  return {
    name: 'page-texts',
    enforce: 'pre',
    load(id) {
      const [file = '', entry] = id.split('?for=');
      if (entry === undefined) return null;
      const texts = JSON.parse(readFileSync(file, 'utf8'));
      const parts = [entry, ...(LATER.get(entry) ?? [])];
      const code =
        parts.map((part) => codeFrom(path.join(SOURCES, part))).join('\n') +
        VERDICT.map((file) => codeFrom(file, WORDS_OF_VERDICT)).join('\n');
      const own = JSON.stringify(textsIn(texts, code));
      // A string is faster to read than an object literal.
      return { code: `export default JSON.parse(${JSON.stringify(own)})`, moduleType: 'js' };
    },
  };
}
