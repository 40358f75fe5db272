import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { progressBar } from './progress.ts';
import { runHere, workInEmptyFolder } from './testing/run-here.ts';

workInEmptyFolder();

const read = (file: string): string => readFileSync(file, 'utf8');

beforeAll(async () => {
  await runHere('new --template stacked-3-zones -o prod.topology.yaml');
  await runHere('new --template single-master -o one/topology.json');
  await runHere('export prod.topology.yaml -o prod');
  await runHere('export prod.topology.yaml -o prod.zip');
  const rows = [1, 2, 3].map((n) => `m${n},10.0.0.1${n},master+etcd\n`);
  writeFileSync('hosts.csv', `name,address,role\n${rows.join('')}`);
});

describe.each([
  ['a YAML file', 'prod.topology.yaml'],
  ['a zip', 'prod.zip'],
  ['an exported folder', 'prod'],
  ['config files', 'prod/hosts'],
  ['a list of hosts', 'hosts.csv'],
  ['a diagram', 'prod/docs/cluster.mmd'],
  ['a template', 'single-master'],
  ['a folder with one design', 'one'],
])('%s', (_, design) => {
  it.each([
    'check D',
    'analyze D',
    'simulate D',
    'compare D D',
    'diff D prod.topology.yaml',
    'diff single-master D',
    'import D -o each.topology.json',
    'edit each.topology.yaml --start D --dry-run',
    'plan D D',
    'render D',
    'share D',
    'export D -o each.zip',
  ])('is a design for "%s"', async (line) => {
    const { status, err } = await runHere(line.replaceAll('D', design));
    expect(status === 2 ? err : '').toBe('');
  });
});

it('says what an import lacks', async () => {
  mkdirSync('part');
  writeFileSync('part/hosts.csv', read('hosts.csv'));
  writeFileSync('part/settings.yml', 'vip: 10.0.0.10\n');
  expect((await runHere('analyze part')).err).toMatch(/^Skipped.*\nIncomplete.*\n.*10\.0\.0\.10/);
});

it.each(['new --template single-master', 'design --zones 3', 'import hosts.csv'])(
  '"%s" writes the format of the extension',
  async (line) => {
    for (const [file, start] of [
      ['out.yaml', 'apiVersion: '],
      ['out.json', '{'],
    ] as const) {
      const { err } = await runHere(`${line} -o ${file} --force`);
      expect(err).toContain(`Wrote ${file}`);
      expect(read(file).startsWith(start)).toBe(true);
      expect(parse(read(file))).toMatchObject({ kind: 'Topology' });
    }
  },
);

describe.each([
  'new --list',
  'check prod.zip',
  'analyze prod.zip',
  'simulate prod.zip --fail zone-a',
  'compare prod.zip prod.zip',
  'diff prod.zip prod.zip',
  'plan prod.zip prod.zip',
  'rules',
  'share prod.zip',
  'collect',
  'schema',
])('"%s"', (line) => {
  it('writes to a .json file what it prints as JSON', async () => {
    const file = `${line.split(' ')[0]}.json`;
    const { out } = await runHere(`${line} --format json`);
    expect(JSON.parse(out)).toBeTypeOf('object');
    expect(await runHere(`${line} -o ${file}`)).toMatchObject({
      out: '',
      err: expect.stringContaining(`Wrote ${file}`) as string,
    });
    expect(read(file)).toBe(out);
  });

  it('keeps a file of the user', async () => {
    writeFileSync('mine.md', 'mine');
    expect((await runHere(`${line} -o mine.md`)).status).toBe(2);
    expect(read('mine.md')).toBe('mine');
  });
});

it('lists the files of an export in JSON', async () => {
  const { out } = await runHere('export prod.zip -o again.zip --format json');
  expect(JSON.parse(out)).toMatchObject({
    errors: [],
    files: expect.arrayContaining(['setup.sh']) as string[],
  });
});

it.each([
  ['analyze prod.zip', /unavailability|order \d/],
  ['simulate prod.zip --fail lb-1', /skew|advert_int/],
])('"%s" has formulas only with --verbose', async (line, formula) => {
  expect((await runHere(line)).out).not.toMatch(formula);
  expect((await runHere(`${line} --verbose`)).out).toMatch(formula);
});

it.each(['export prod.zip -o shown.zip', 'analyze prod.zip', 'simulate prod.zip --matrix'])(
  '"%s" shows a bar once the work takes long, and removes it',
  async (line) => {
    const written = async (step: number): Promise<string[]> => {
      const all: string[] = [];
      let time = 0;
      await runHere(line, {
        progress: progressBar(
          (text) => all.push(text),
          () => (time += step),
        ),
      });
      return all;
    };
    expect(await written(0)).toEqual([]);
    const slow = await written(500);
    expect(slow[0]).toMatch(/\[[# ]{20}\] \d+%$/);
    expect(slow.at(-1)).toBe('\r\u001B[K');
  },
);
