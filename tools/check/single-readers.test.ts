import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const src = path.resolve(import.meta.dirname, '../../src');

/** The code of `design` and `verdict` by its path, without comments and texts. */
const sources = ['design', 'verdict', 'advice']
  .flatMap((folder) =>
    readdirSync(path.join(src, folder), { recursive: true, encoding: 'utf8' }).map(
      (name) => `${folder}/${name.replaceAll('\\', '/')}`,
    ),
  )
  .filter((file) => file.endsWith('.ts') && !file.includes('.test.'))
  .map((file) => ({
    file,
    code: readFileSync(path.join(src, file), 'utf8').replaceAll(
      /\/\*[\s\S]*?\*\/|\/\/.*|'[^'\n]*'/g,
      (text) => (/^'\w+'$/.test(text) ? text : ''),
    ),
  }));

const filesWith = (pattern: RegExp): string[] =>
  sources.flatMap(({ file, code }) => (pattern.test(code) ? path.basename(file) : [])).toSorted();

/** Matches `x.field`, `x['field']` and `{ field }`, but not the key in `{ field: value }`. */
const readOf = (fields: string): RegExp =>
  new RegExp(String.raw`(?:\.|\[')(?:${fields})\b|[{,]\s*(?:${fields})\s*(?:[,}]|= )`);

it('lets only `shareLayer2` say whether sites share a layer-2 network', () => {
  expect(filesWith(readOf('stretched|segment'))).toEqual([
    'describe-entry.ts', // words a changed subnet
    'empty-subnets.ts', // migrates the subnet of a template
    'move-zone-subnet.ts', // copies it to the subnet that replaces another
    'network-needs.ts', // migrates that subnet to the zones
    'segments.ts',
    'vip-move-question.ts', // stores the answer
  ]);
});

it('lets only `isRunningCluster` say whether a cluster runs', () => {
  const ofChecks = new RegExp(
    String.raw`checks\.(?:running|runningVersion)\b|\b(?:running|runningVersion)\b[^{}]*\} = [\w.]*checks\b`,
  );
  expect(filesWith(ofChecks)).toEqual(['running-cluster.ts']);
  expect(filesWith(/\bisImportResult\(/)).toEqual(['running-cluster.ts']);
});

it('offers no fix or answer that sets `checks.running`, because that can turn red into green', () => {
  expect(filesWith(/\brunning: (?:true|false|undefined|!)/)).toEqual([]);
});
