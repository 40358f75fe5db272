import { mkdirSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from './testing/run-here.ts';

workInEmptyFolder();

const markerBlock = (words: string): string => `<!-- quorate: ${words} -->\n<!-- /quorate -->\n`;

beforeAll(async () => {
  await runCli('new --template stacked-3-zones -o a.json');
  mkdirSync('bare');
  mkdirSync('other');
  writeFileSync('other/empty.cfg', '');
  writeFileSync('other/notes.txt', 'x');
  writeFileSync('a.mmd', 'flowchart LR\n  lb --> m1\n  lb --> x\n');
  writeFileSync('page.md', markerBlock('a.json'));
  writeFileSync('option.md', markerBlock('a.json --nope'));
  writeFileSync('missing.md', markerBlock('b.json'));
});

it.each([
  // Wrong command lines.
  'nope',
  'check',
  'check b.json',
  'check a.json b.json',
  'check bare',
  'check other',
  'check a.json --nope',
  'check a.json --dry-run',
  'check a.json --fetch',
  'check a.json --base=-x',
  'check a.json --profile x',
  'check single-master --fix',
  'analyze a.json --format x',
  'analyze a.json --max-order 0',
  'analyze a.json -o a.pdf',
  'analyze a.json -o bare',
  'analyze a.json -o a.json',
  'simulate a.json --fail x',
  'simulate a.json --fail host:x',
  'simulate a.json --fail component:lb-1/x',
  'simulate a.json --cut zone-a',
  'simulate a.json --scenario x',
  'simulate a.json --matrix --fail x',
  'compare a.json',
  'diff - -',
  'plan a.json a.json --dead x',
  'new --template x',
  'new --template single-master --set x=1',
  'design --survive x',
  'design --zones a,a',
  'design --max-hosts 0',
  'edit a.json --remove x',
  'edit a.json --vip x',
  'import a.mmd',
  'import a.mmd -o c.json --as lb=x',
  'import a.mmd -o c.json --block 9',
  'export a.json',
  'render a.json --format png',
  'render a.json --ports',
  'render a.json --theme dark',
  'render a.json --view connections --scale 2',
  'render --update option.md',
  'render --update missing.md',
  'share a.json --base x',
  'rules x',
  'serve --port x',
  'open bare',
  'mcp a.json',
  // Command lines that print messages other than usage errors.
  'render --check page.md',
  'render --update a.mmd',
  'export a.json -o a.zip',
  'plan a.json a.json -o plan.zip',
])('"%s" answers in Chinese', async (line) => {
  const { err } = await runCli(`${line} --language zh`);
  // Blank lines and commands have no language.
  const lines = err.trimEnd().split(/\n(?:\n| +quorate .*\n)*/);
  const english = /\b(?:the|is|are|has|not|cannot|works|use|choose|no such|and|or|wrote)\b/i;
  expect(lines.filter((each) => english.test(each) || !/\p{sc=Han}/u.test(each))).toEqual([]);
});
