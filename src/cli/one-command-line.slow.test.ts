import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { progressBar } from './output/progress.ts';
import { runCli, workInEmptyFolder } from './testing/run-here.ts';

workInEmptyFolder();

const read = (file: string): string => readFileSync(file, 'utf8');

beforeAll(async () => {
  await runCli('new --template stacked-3-zones -o prod.topology.yaml');
  await runCli('new --template single-master -o one/topology.json');
  await runCli('export prod.topology.yaml -o prod');
  await runCli('export prod.topology.yaml -o prod.zip');
  const rows = [1, 2, 3].map((n) => `m${n},10.0.0.1${n},master+etcd\n`);
  writeFileSync('hosts.csv', `name,address,role\n${rows.join('')}`);
});

describe.each([
  ['a YAML file', 'prod.topology.yaml'],
  ['a zip', 'prod.zip'],
  ['an exported folder', 'prod'],
  ['config files', 'prod/hosts'],
  ['a host list', 'hosts.csv'],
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
    'import D -o each.topology.json --force',
    'edit each.topology.yaml --start D --dry-run',
    'plan D D',
    'render D',
    'share D',
    'export D -o each.zip',
  ])('is a design for "%s"', async (line) => {
    const { status, err } = await runCli(line.replaceAll('D', design));
    expect(status === 2 ? err : '').toBe('');
  });
});

it('says what an import lacks', async () => {
  mkdirSync('part');
  writeFileSync('part/hosts.csv', read('hosts.csv'));
  writeFileSync('part/settings.yml', 'vip: 10.0.0.10\n');
  expect((await runCli('analyze part')).err).toMatch(/^Skipped.*\nNot confirmed.*\n.*10\.0\.0\.10/);
});

it.each(['new --template single-master', 'design --zones 3', 'import hosts.csv'])(
  '"%s" writes the format of the extension',
  async (line) => {
    for (const [file, start] of [
      ['out.yaml', 'apiVersion: '],
      ['out.json', '{'],
    ] as const) {
      const { out, err } = await runCli(`${line} -o ${file} --force`);
      expect(out + err).toMatch(new RegExp(`^(?:Wrote|Created|Imported .* into) ${file}`, 'm'));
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
    const { out } = await runCli(`${line} --format json`);
    expect(JSON.parse(out)).toBeTypeOf('object');
    expect(await runCli(`${line} -o ${file}`)).toMatchObject({
      out: '',
      err: expect.stringContaining(`Wrote ${file}`) as string,
    });
    expect(read(file)).toBe(out);
  });

  it('writes the same data to a .yaml file', async () => {
    const file = `${line.split(' ')[0]}.yaml`;
    await runCli(`${line} -o ${file}`);
    expect(read(file)).toMatch(/^(?:- |[$\w]+:)/);
    expect(parse(read(file))).toEqual(JSON.parse((await runCli(`${line} --format json`)).out));
  });

  it('refuses the extension of a format that it lacks, unless --format is given', async () => {
    expect(await runCli(`${line} -o lacking.pdf`)).toMatchObject({
      status: 2,
      err: expect.stringMatching(/^quorate: lacking.pdf: .* formats: .*json.*yaml/) as string,
    });
    expect(existsSync('lacking.pdf')).toBe(false);
    await runCli(`${line} -o chosen.pdf --format json --force`);
    expect(read('chosen.pdf')).toBe((await runCli(`${line} --format json`)).out);
  });

  it('keeps a file of the user', async () => {
    writeFileSync('mine.txt', 'mine');
    expect((await runCli(`${line} -o mine.txt`)).status).toBe(2);
    expect(read('mine.txt')).toBe('mine');
  });
});

it.each([
  ['compare prod.zip prod.zip', 'no.csv', 'text, json, markdown, yaml, svg, png'],
  ['analyze prod.zip', 'no.sarif', 'text, json, yaml'],
  ['simulate prod.zip', 'no.csv', 'text, json, yaml'],
  ['plan prod.zip prod.zip', 'no.html', 'text, summary, json, markdown, yaml, zip, a directory'],
  ['new --template single-master', 'no.png', 'json, yaml'],
  ['design', 'no.md', 'json, yaml'],
  ['import hosts.csv', 'no.zip', 'json, yaml'],
  ['check prod.zip --fix', 'no.svg', 'json, yaml'],
  ['export prod.zip --format json', 'no.yaml', 'zip, a directory'],
  ['render prod.zip', 'no.zip', 'drawio, csv'],
])('"%s" refuses -o %s, and names its formats', async (line, file, formats) => {
  const { status, err } = await runCli(`${line} -o ${file}`);
  expect(err).toContain(`${file}: this output cannot be`);
  expect(err).toContain(` ${formats}.`);
  expect([status, existsSync(file)]).toEqual([2, false]);
});

it('takes a name with a slash at its end for a folder, and .ZIP for a zip', async () => {
  await runCli('export prod.zip -o site.html/');
  expect(existsSync('site.html/README.md')).toBe(true);
  await runCli('export prod.zip -o UPPER.ZIP');
  expect(read('UPPER.ZIP')).toMatch(/^PK/);
});

it.each(['drawn.json', 'drawn.yaml'])('writes the answer of render to %s', async (file) => {
  await runCli(`render prod.zip -o ${file}`);
  expect(parse(read(file))).toMatchObject({ content: (await runCli('render prod.zip')).out });
});

it('says first that a folder has no design file, and which names those have', async () => {
  mkdirSync('bare');
  const said =
    'quorate: No design file was found in bare. A design file ends in .json, .yaml or .yml, and has Quorate’s apiVersion.\n';
  expect(await runCli('check bare')).toMatchObject({ status: 2, err: said });
  writeFileSync('bare/notes.txt', 'Nothing about hosts.');
  expect((await runCli('check bare')).err).toContain(`${said}bare: `);
});

it('lists the files of an export in JSON', async () => {
  const { out } = await runCli('export prod.zip -o again.zip --format json');
  expect(JSON.parse(out)).toMatchObject({
    errors: [],
    files: expect.arrayContaining(['README.md']) as string[],
  });
});

it.each([
  ['analyze prod.zip', /unavailability|order \d/],
  ['simulate prod.zip --fail lb-1', /skew|advert_int/],
])('"%s" has formulas only with --verbose', async (line, formula) => {
  expect((await runCli(line)).out).not.toMatch(formula);
  expect((await runCli(`${line} --verbose`)).out).toMatch(formula);
});

it.each(['export prod.zip -o shown.zip', 'analyze prod.zip', 'simulate prod.zip --matrix'])(
  '"%s" shows a bar once the work takes long, and removes it',
  async (line) => {
    const written = async (step: number): Promise<string[]> => {
      const all: string[] = [];
      let time = 0;
      await runCli(line, {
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
