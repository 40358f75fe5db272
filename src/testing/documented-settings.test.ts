import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { inWords } from '../design/model/properties.ts';
import { settingsIn } from '../design/model/settings.ts';
import { bankDesign } from './bank-design.ts';

it.each([
  ['docs/files.md', 'en'],
  ['docs/files.zh-CN.md', 'zh'],
] as const)('%s lists every setting', (file, language) => {
  const rows = readFileSync(file, 'utf8').match(/(?<=^\| )[^|]+(?= \|)/gm) ?? [];
  const listed = rows.flatMap((row) => row.split(/, |、/));
  const labels = settingsIn(bankDesign()).map(({ property }) => inWords(property.label, language));
  expect(labels.filter((label) => !listed.includes(label))).toEqual([]);
});
