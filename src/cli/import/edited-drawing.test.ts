import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('says in a comparison that a drawing was edited after its export', async () => {
  await runCli('render stacked-3-zones -o prod.drawio');
  expect((await runCli('diff prod.drawio stacked-3-zones')).err).toBe('');
  writeFileSync('prod.drawio', readFileSync('prod.drawio', 'utf8').replace('master-2', 'cp-2'));
  const { err } = await runCli('diff prod.drawio stacked-3-zones');
  expect(err).toMatch(/^Incomplete: .*\n.*edited after its export/);
});
