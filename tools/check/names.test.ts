import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../..');

/** They stand in for vitest and the rule tester while the rule pages are built. */
const standIns = new Set(['src/testing/verdict/no-vitest.ts', 'src/testing/verdict/rule-cases.ts']);

/** The registry of rules and the build look for these names in many files. */
const lookedFor = new Set(['rule', 'texts']);

/** Words that the glossary in `docs/development/wording.md` replaces, and that have no other use in names. */
const avoided = new Set(['dead', 'entrance', 'excuse', 'finding', 'machine', 'mend', 'starter']);

/** Functions whose one word is the usual name, or the name of the thing that they build. */
const clearAlone = new Set(
  `advise announce assignment click command cx faults git heading label list localized message migrate mount
  number paragraph pick prerender press redo script sh sleep sum svg topology translate type undo
  verbatim which`.split(/\s+/),
);

const sources = ['src', 'e2e', 'tools']
  .flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map(
      (name) => `${folder}/${name.replaceAll('\\', '/')}`,
    ),
  )
  .filter((file) => /\.(?:tsx?|mjs)$/.test(file) && !standIns.has(file));

const exported = sources.flatMap((file) =>
  Array.from(
    readFileSync(path.join(root, file), 'utf8').matchAll(
      /^export (?:async |abstract )?(function\*?|const|class|interface|type) (\w+)( = [(<])?/gm,
    ),
    ([, keyword = '', name = '', arrow]) => ({
      name,
      file,
      isFunction: keyword.startsWith('function') || arrow !== undefined,
    }),
  ),
);

it('exports each name from one file, so that an editor offers one import', () => {
  const files = new Map<string, Set<string>>();
  for (const { name, file } of exported) files.set(name, new Set(files.get(name)).add(file));
  expect(files.size).toBeGreaterThan(1000);
  const twice = [...files].filter(([name, { size }]) => size > 1 && !lookedFor.has(name));
  expect(twice).toEqual([]);
});

it('gives exported functions more than one vague word', () => {
  const functions = exported.filter(({ isFunction }) => isFunction).map(({ name }) => name);
  expect(functions.length).toBeGreaterThan(1000);
  expect(functions.filter((name) => /^[a-z]+$/.test(name) && !clearAlone.has(name))).toEqual([]);
});

it('gives the private functions of the source more than one word', () => {
  const oneWord = /^(?:(?:async )?function\*? [a-z]+[(<]|const [a-z]+ = (?:async )?\(.*\).* =>)/gm;
  const found = sources
    .filter((file) => file.startsWith('src/') && !file.includes('.test.'))
    .flatMap((file) =>
      (readFileSync(path.join(root, file), 'utf8').match(oneWord) ?? []).map(
        (line) => `${file}: ${line}`,
      ),
    );
  expect(found).toEqual([]);
});

it('uses the words of the glossary in exported names', () => {
  const wordsOf = (name: string): string[] =>
    name.split(/(?=[A-Z])/).map((word) => word.toLowerCase().replace(/s$/, ''));
  expect(exported.filter(({ name }) => wordsOf(name).some((word) => avoided.has(word)))).toEqual(
    [],
  );
});
