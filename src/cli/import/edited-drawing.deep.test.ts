import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('says in a comparison that a drawing was edited after its export', async () => {
  await runCli('render stacked-3-zones --design -o prod.drawio');
  expect((await runCli('diff prod.drawio stacked-3-zones')).err).toBe('');
  writeFileSync('prod.drawio', readFileSync('prod.drawio', 'utf8').replace('master-2', 'cp-2'));
  const { err } = await runCli('diff prod.drawio stacked-3-zones');
  expect(err).toMatch(/^Not confirmed: .*\n.*edited after it was exported/);
});

it('names an edit of a Mermaid text that it did not apply, also without --verbose', async () => {
  const { out } = await runCli('render stacked-3-zones --design');
  writeFileSync('moved.mmd', out.replace(/master-3\(".*"\)/, 'master-3("master-3 in zone-a")'));
  expect((await runCli('import moved.mmd -o moved.json')).out).toContain('was not changed');
});

it.each(['--design', ''])(
  'warns if an edit has made the title of a Mermaid text false: %s',
  async (option) => {
    const { out } = await runCli(`render stacked-3-zones ${option}`);
    writeFileSync('same.mmd', out);
    writeFileSync('moved.mmd', out.replace(/(master-3<br\/>.*in) zone-c/, '$1 zone-a'));
    expect((await runCli('check same.mmd')).err).not.toContain('out of date');
    const { err, status } = await runCli('check moved.mmd');
    expect([status, err]).toEqual([1, expect.stringContaining('moved.mmd is out of date')]);
  },
);
