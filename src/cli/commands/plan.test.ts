import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const planOutput = async (options: string): Promise<string> =>
  (await runCli(`plan stacked-3-zones stacked-3-zones --dead lb-1 ${options}`)).out;

it('prints only the summary of a plan whose files it writes', async () => {
  const out = await planOutput('-o change');
  expect(out).toMatch(/^1\. /m);
  expect(out).toBe(await planOutput('--format summary'));
});

it.each(['text', 'json'])('prints the whole plan with --format %s', async (format) => {
  expect(await planOutput(`-o ${format}.zip --format ${format}`)).toBe(
    await planOutput(`--format ${format}`),
  );
});

it('writes the whole plan into a text file', async () => {
  await planOutput('-o plan.txt');
  expect(readFileSync('plan.txt', 'utf8')).toBe(await planOutput(''));
});
