import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();
beforeAll(() => runCli('new --template stacked-3-zones -o d.json'));

it.each(['init', 'validate', 'mermaid', 'templates'])(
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
