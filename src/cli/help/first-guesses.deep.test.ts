import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();
beforeAll(() => runCli('new --template stacked-3-zones -o d.json'));

it.each(['init', 'validate', 'mermaid', 'templates', 'fix'])(
  'answers %s with a line that works',
  async (word) => {
    const { status, err } = await runCli(word);
    const [, hint = 'no hint'] = /Try: quorate (.*)/.exec(err) ?? [];
    const line = hint
      .replace('NAME -o FILE', 'stacked-3-zones -o new.json')
      .replace('FILE', 'd.json');
    expect([status, (await runCli(line)).status]).toEqual([2, 0]);
  },
);

it.each([
  ['check d.json', '--json', 2, /Did you mean (.*)\?/],
  ['design --survive zone', '', 1, /Try (.*)\./],
  ['design --survive zone+host', '', 1, /Try (.*)\./],
])('answers %s %s with an option that works', async (line, guess, status, hint) => {
  const guessed = await runCli(`${line} ${guess}`.trim());
  const hinted = await runCli(`${line} ${hint.exec(guessed.err)?.[1]}`);
  expect([guessed.status, hinted.status]).toEqual([status, 0]);
});

it('answers repair with a line that repairs', async () => {
  await runCli('new --template bad-two-zones-2-1 -o bad.json');
  const { status, err } = await runCli('repair bad.json');
  const [, hint = 'no hint'] = /Try: quorate (.*)/.exec(err) ?? [];
  expect([status, (await runCli('check bad.json')).status]).toEqual([2, 1]);
  await runCli(hint.replace('FILE', 'bad.json'));
  expect((await runCli('check bad.json')).status).toBe(0);
});

it.each([
  ['new --template stacked', 'ha.json'],
  ['export d.json', 'out.zip'],
])('leads from %s %s to -o', async (line, file) => {
  const guessed = await runCli(`${line} ${file}`);
  expect(guessed.err).toContain(`-o ${file}`);
  expect([guessed.status, (await runCli(`${line} -o ${file}`)).status]).toEqual([2, 0]);
});

it('does not propose an existing file as the output', async () => {
  expect((await runCli('export stacked d.json')).err).toContain('Remove d.json');
});
