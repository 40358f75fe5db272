import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();
beforeEach(() => readdirSync('.').forEach((name) => rmSync(name)));

const list = 'name,ip,role\nm1,10.0.0.1,master\n';
const backupFiles = () => readdirSync('.').filter((name) => name.endsWith('.bak'));

it.each(['a.csv', '.'])(
  'names and saves the edits that a second import of %s replaces',
  async (source) => {
    const line = `import ${source} -o a.yaml`;
    writeFileSync('a.csv', list);
    await runCli(line);
    await runCli('edit a.yaml --set m1.storage=nas7');
    const edited = readFileSync('a.yaml', 'utf8');
    expect(await runCli(line)).toMatchObject({ status: 0, err: expect.stringContaining('nas7') });
    expect(readFileSync('a.yaml.bak', 'utf8')).toBe(edited);
    await runCli(line);
    expect(backupFiles()).toEqual(['a.yaml.bak']);
  },
);

it('saves another design before edit -o replaces it, and keeps an existing copy', async () => {
  writeFileSync('a.csv', list);
  writeFileSync('b.json.bak', 'mine');
  for (const name of 'abc') await runCli(`edit ${name}.json --start a.csv`);
  const other = readFileSync('b.json', 'utf8');
  expect((await runCli('edit a.json --set m1.storage=nas7 -o b.json')).err).toContain(
    'a different design',
  );
  expect((await runCli('edit a.json --set m1.storage=nas8 -o b.json')).err).toContain(
    'to nas8 (was nas7)',
  );
  await runCli('edit a.json --set m1.storage=nas8 -o c.json --force');
  expect(backupFiles().map((name) => readFileSync(name, 'utf8'))).toEqual([other, 'mine']);
});
