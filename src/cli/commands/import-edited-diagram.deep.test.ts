import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { editedOldDiagram } from '../../testing/imports/edited-old-diagram.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const block = (text: string): string => `\`\`\`mermaid\n${text}\`\`\`\n\n`;
const edited = block(editedOldDiagram.content);

it.each([
  ['alone', edited],
  ['beside another diagram', block('flowchart LR\nlb --> master-1 & master-2\n') + edited],
  ['beside a list', `${edited}| name | ip | role |\n|---|---|---|\n| m1 | 10.0.0.1 | master |\n`],
])('refuses an edited diagram of another version %s, and names both ways out', async (_, page) => {
  writeFileSync('old.md', page);
  const { status, err } = await runCli('import old.md -o refused.json');
  expect([status, existsSync('refused.json'), existsSync('refused-1.json')]).toEqual([
    2,
    false,
    false,
  ]);
  expect(err).toMatch(/athos[^]*--use design[^]*--use drawing/);
  expect(await runCli('check old.md')).toMatchObject({ status: 2 });
});

it.each([
  ['design', 'master-2'],
  ['drawing', 'athos'],
])('reads it with --use %s', async (choice, master) => {
  writeFileSync('old.md', edited);
  await runCli(`import old.md --use ${choice} -o ${choice}.json`);
  const written = readFileSync(`${choice}.json`, 'utf8');
  expect(new Set(written.match(/(?<="name": ")(?:master-2|athos)/g))).toEqual(new Set([master]));
});

it('names the choices for another value of --use', async () => {
  const { status, err } = await runCli('import old.md --use both -o both.json');
  expect([status, err]).toEqual([2, expect.stringMatching(/design.*drawing/)]);
});
