import { appendFileSync, readFileSync } from 'node:fs';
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

it('does not overwrite a config that the operator has extended for the same plan', async () => {
  const plan = () => runCli('plan stacked-3-zones stacked-3-zones --dead lb-1 -o extended');
  await plan();
  expect((await plan()).err).toContain('Wrote');
  const config = 'extended/files-1/hosts/lb-1/etc/haproxy/haproxy.cfg';
  appendFileSync(config, 'listen ingress\n    bind :443\n');
  expect((await plan()).err).toContain(`${config} already exists`);
  expect(readFileSync(config, 'utf8')).toContain('ingress');
});
