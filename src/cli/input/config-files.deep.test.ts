import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readConfigFiles } from './config-files.ts';

const haproxy = 'listen api\n  bind *:6443\n  server m1 10.0.0.11:6443 check\n';
const large = `${haproxy}${'# comment\n'.repeat(210_000)}`;

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-configs-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Reads a folder with these files. Returns their names and all logged messages. */
async function readFolderWith(files: Readonly<Record<string, string>>): Promise<string[]> {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const said: string[] = [];
  const environment = {
    print: () => {},
    log: (text: string) => void said.push(text),
    readStandardInput: () => Promise.resolve(new Uint8Array()),
  };
  const found = await readConfigFiles([folder], environment, 'en');
  return [...found.map(({ file }) => file), ...said].map((text) => text.replaceAll(folder, '.'));
}

it('names the files of a folder that are too large for a config file', async () => {
  expect(await readFolderWith({ 'lb-1/haproxy.cfg': haproxy, 'lb-2/haproxy.cfg': large })).toEqual([
    './lb-1/haproxy.cfg',
    './lb-2/haproxy.cfg',
    'Skipped, because config files are limited to 2 MB: ./lb-2/haproxy.cfg.',
  ]);
});

it('passes on files of unknown kinds, so that the import can account for them', async () => {
  expect(await readFolderWith({ 'haproxy.cfg': haproxy, 'notes.txt': 'VIP 10.0.0.10\n' })).toEqual([
    './haproxy.cfg',
    './notes.txt',
    'Skipped, because these were not recognised as config files: ./notes.txt.',
  ]);
});

it('names only three of the skipped files', async () => {
  const notes = Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`${n}.txt`, 'note\n']));
  expect((await readFolderWith({ 'haproxy.cfg': haproxy, ...notes })).at(-1)).toMatch(
    /3\.txt,? and 2 more/,
  );
});
