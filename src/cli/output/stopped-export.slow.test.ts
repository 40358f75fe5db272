import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { BundleFile } from '../../bundle/exporter.ts';
import { checksumListPath } from '../../bundle/zip/checksum-list.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { prepareBundleWrite } from './bundle-output.ts';

workInEmptyFolder();

/** The texts of a folder's files, by their paths. */
type Folder = Readonly<Record<string, string>>;

function readFolder(folder: string): Folder {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(
    paths
      .toSorted()
      .map((path) => [relative(folder, path).replaceAll('\\', '/'), readFileSync(path, 'utf8')]),
  );
}

function startWith(folder: Folder): void {
  for (const name of ['out', '.quorate']) rmSync(name, { recursive: true, force: true });
  for (const [path, text] of Object.entries(folder)) {
    mkdirSync(join('out', path, '..'), { recursive: true });
    writeFileSync(join('out', path), text);
  }
}

const withoutList = (folder: Folder): Folder =>
  Object.fromEntries(Object.entries(folder).filter(([path]) => path !== checksumListPath));

/** The folder as version 0.10 wrote it, which had no checksum list. */
const asOlder = (folder: Folder): Folder =>
  Object.fromEntries(
    Object.entries(withoutList(folder)).map(([path, text]) => [
      path,
      text.replace(/(?<=Made by Quorate )\d+\.\d+/, '0.10'),
    ]),
  );

/** Exports to `out`, and returns the log. The export stops when it reaches the file `stop`. */
async function exportFolder(folder: Folder, stop?: string): Promise<string> {
  const files = Object.entries(withoutList(folder)).map(([path, content]): BundleFile => ({
    path,
    content,
    mode: 0o644,
    syntax: 'text',
  }));
  let said = '';
  const write = await prepareBundleWrite('out', files, {
    options: {},
    language: 'en',
    environment: {
      readStandardInput: async () => new Uint8Array(),
      print: () => undefined,
      log: (text) => void (said += `${text}\n`),
    },
  });
  if (stop === undefined) return write().then(() => said);
  const path = join('out', stop);
  if (existsSync(path)) renameSync(path, 'aside');
  mkdirSync(path, { recursive: true });
  await expect(write()).rejects.toThrow(
    /cannot be written.*may contain a mix of old and new files/,
  );
  // The scripts refuse to run while the list has such lines.
  expect(readFileSync(join('out', checksumListPath), 'utf8')).toMatch(/^# [\da-f]{64} /m);
  rmdirSync(path);
  if (existsSync('aside')) renameSync('aside', path);
  return said;
}

describe.each(['export NEXT --config-files', 'plan running.json NEXT'])('%s', (line) => {
  let [first, second, third]: [Folder, Folder, Folder] = [{}, {}, {}];
  const writeDesign = (file: string, vip: string, balancers: number): void =>
    writeFileSync(
      file,
      writeDocument(topology().stacked(1).loadBalancers(balancers).vip(vip).build()),
    );
  async function outputFor(balancers: number): Promise<Folder> {
    startWith({});
    writeDesign('running.json', '10.0.0.100', 1);
    writeDesign('next.json', '10.0.0.100', balancers);
    await runCli(`${line.replace('NEXT', 'next.json')} -o out`);
    return readFolder('out');
  }
  beforeAll(async () => {
    [first, second, third] = [await outputFor(2), await outputFor(3), await outputFor(4)];
  });

  it.each([
    ['an empty folder', (): Folder => ({}), false],
    ['an earlier export', (): Folder => first, false],
    ['an export without a list', (): Folder => asOlder(first), true],
    ['an older version’s export', (): Folder => ({ ...third, ...asOlder(first) }), true],
  ])('can stop at any file over %s, and be repeated', async (_, earlier, needsCopies) => {
    const before = earlier();
    // The files of a subfolder are all alike, so one of them is enough. Over an earlier export, the
    // stops also include a config that changes on some hosts and is new on another.
    const paths = Object.keys(withoutList(second));
    const oneOfEach = new Map(paths.map((path) => [path.split('/')[0], path])).values();
    const configs = paths.filter((path) => before === first && path.endsWith('keepalived.conf'));
    const stops = new Set([...oneOfEach, ...configs]);
    for (const stop of stops) {
      for (const next of [second, third]) {
        startWith(before);
        const said = await exportFolder(second, stop);
        for (const [path, text] of Object.entries(withoutList(readFolder('out'))))
          expect([before[path], second[path]]).toContain(text);
        expect(said + (await exportFolder(next))).not.toContain('You had edited');
        expect(readFolder('out')).toMatchObject(withoutList(next));
        expect(readFileSync(join('out', checksumListPath), 'utf8')).not.toMatch(/^# \w{64}/m);
        expect([stop, existsSync('.quorate')]).toEqual([stop, needsCopies]);
      }
    }
  });

  it('still saves an edit that it had not replaced when it stopped', async () => {
    const edited = Object.keys(first).findLast((path) => path.endsWith('.md')) ?? '';
    startWith(first);
    appendFileSync(join('out', edited), 'Mine\n');
    await exportFolder(second, edited);
    rmSync('.quorate', { recursive: true });
    expect(await exportFolder(third)).toMatch(/^You had edited [^\n]+\n$/);
    expect(Object.values(readFolder('.quorate'))).toContain(`${first[edited]}Mine\n`);
  });

  it('saves only the edited one of the files that differ in Quorate’s version', async () => {
    const edited = Object.keys(first).find((path) => path.endsWith('haproxy.cfg')) ?? '';
    startWith(asOlder(first));
    appendFileSync(join('out', edited), 'listen mine\n');
    expect(await exportFolder(first)).toMatch(/^The previous \S+haproxy\.cfg was saved as \S+\n$/);
  });
});
