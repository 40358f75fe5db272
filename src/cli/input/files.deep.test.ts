import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it.each(['edit old.yaml --set master-1.name=first', 'check old.yaml --fix'])(
  'names the encoding that keeps “%s” from saving',
  async (line) => {
    await runCli('new --template single-master -o new.yaml --force');
    const bytes = Buffer.from(`# Köln Süd\n${readFileSync('new.yaml', 'utf8')}`, 'latin1');
    writeFileSync('old.yaml', bytes);
    expect(await runCli(line)).toMatchObject({
      status: 2,
      err: expect.stringContaining('old.yaml is not UTF-8 text'),
    });
    expect(readFileSync('old.yaml')).toEqual(bytes);
  },
);

it('names a file of a folder that has another encoding, and calls the import incomplete', async () => {
  const haproxy = 'listen api\n  bind *:6443\n  server m1 10.0.0.11:6443 check\n';
  mkdirSync('configs');
  writeFileSync('configs/haproxy.cfg', Buffer.from(`# Köln\n${haproxy}`, 'latin1'));
  writeFileSync('configs/photo.jpg', Buffer.from([0xff, 0xd8, 0xff, 0xe0, 0, 0x10]));
  expect(await runCli('import configs -o alone.yaml')).toMatchObject({
    status: 2,
    err: expect.stringContaining('haproxy.cfg is not UTF-8 text'),
  });
  writeFileSync('configs/hosts.csv', 'name,role,ip\nm1,master,10.0.0.11\n');
  const { out } = await runCli('import configs -o both.json');
  expect(out).toContain('haproxy.cfg: The file is not UTF-8 text');
  expect(JSON.parse(readFileSync('both.json', 'utf8'))).toMatchObject({
    checks: { leftOut: [{ kind: 'encoding', place: 'haproxy.cfg' }] },
  });
});

it('points to the design of an export whose configs it imports', async () => {
  await runCli('new --template stacked -o plain.json');
  await runCli('export plain.json -o exported');
  const hint = /To get the whole design, import exported[/\\]topology\.json instead/;
  expect((await runCli('import exported -o all.json')).err).toMatch(hint);
  expect((await runCli('import exported/hosts -o hosts.json')).err).not.toContain('whole design');
});
