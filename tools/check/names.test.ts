import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../..');

/** They stand in for vitest and the rule tester while the rule pages are built. */
const standIns = new Set(['src/testing/no-vitest.ts', 'src/testing/rule-cases.ts']);

/** The registry of rules and the build look for these names in many files. */
const lookedFor = new Set(['rule', 'texts']);

/** Words that the glossary in `docs/development/wording.md` replaces, and that have no other use in names. */
const avoided = new Set(['dead', 'entrance', 'excuse', 'finding', 'machine', 'mend', 'starter']);

const exported = ['src', 'e2e', 'tools']
  .flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map(
      (name) => `${folder}/${name.replaceAll('\\', '/')}`,
    ),
  )
  .filter((file) => /\.(?:tsx?|mjs)$/.test(file) && !standIns.has(file))
  .flatMap((file) =>
    Array.from(
      readFileSync(path.join(root, file), 'utf8').matchAll(
        /^export (?:async |abstract )?(?:function\*?|const|class|interface|type) (\w+)/gm,
      ),
      ([, name = '']) => ({ name, file }),
    ),
  );

it('exports each name from one file, so that an editor offers one import', () => {
  const files = new Map<string, Set<string>>();
  for (const { name, file } of exported) files.set(name, new Set(files.get(name)).add(file));
  expect(files.size).toBeGreaterThan(1000);
  const twice = [...files].filter(([name, { size }]) => size > 1 && !lookedFor.has(name));
  expect(twice).toEqual([]);
});

it('uses the words of the glossary in exported names', () => {
  const wordsOf = (name: string): string[] =>
    name.split(/(?=[A-Z])/).map((word) => word.toLowerCase().replace(/s$/, ''));
  expect(exported.filter(({ name }) => wordsOf(name).some((word) => avoided.has(word)))).toEqual(
    [],
  );
});
