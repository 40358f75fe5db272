import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('says that it compares only the design in a zip', async () => {
  await runCli('export stacked-3-zones -o a.zip');
  for (const format of ['text', 'json', 'markdown']) {
    const { out } = await runCli(`diff stacked-3-zones a.zip --format ${format}`);
    expect(out).toContain('Only the design in a.zip was compared');
  }
});

it('names the default of a setting that is absent', async () => {
  await runCli('new --template stacked-3-zones --set network.hostFirewall=false -o b.json');
  expect((await runCli('diff stacked-3-zones b.json')).out).toContain('yes (default) → no');
});

it('does not pass a health check that no master meets', async () => {
  await runCli('export stacked-3-zones -o c');
  const file = 'c/hosts/lb-1/etc/haproxy/haproxy.cfg';
  writeFileSync(file, readFileSync(file, 'utf8').replace('expect status 200', 'expect status 500'));
  expect(await runCli('diff stacked-3-zones c')).toMatchObject({
    status: 2,
    out: expect.stringContaining('may not meet'),
  });
  expect((await runCli(`import ${file} -o c.json`)).out).toMatch(/^Incomplete/);
});

it('takes an empty quota as etcd’s default', async () => {
  await runCli('new --template stacked-3-zones --set etcd-cluster.quotaBackendBytes= -o q.json');
  expect(readFileSync('q.json', 'utf8')).toContain('"quotaBackendBytes": 0');
});
