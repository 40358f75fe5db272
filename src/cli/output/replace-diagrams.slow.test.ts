import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { withPngDensity, withPngText } from '../../format/png-text.ts';
import { pictureFormats } from '../render/block-picture.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { readChecksum } from './diagram-checksum.ts';

workInEmptyFolder();

beforeEach(async () => {
  for (const name of readdirSync('.')) rmSync(name, { recursive: true });
  await runCli('new --template stacked-3-zones -o a.yaml');
});

const copies = (): Buffer[] =>
  (existsSync('.quorate') ? readdirSync('.quorate') : [])
    .filter((name) => name !== '.gitignore')
    .map((name) => readFileSync(`.quorate/${name}`));

/** Runs a command that must succeed, and returns its messages. */
async function succeed(line: string): Promise<string> {
  const { status, err } = await runCli(line);
  expect(status === 0 || err).toBe(true);
  return err;
}

function changeDesign(): void {
  const text = readFileSync('a.yaml', 'utf8');
  writeFileSync('a.yaml', text.replaceAll('name: master-1', 'name: first'));
  expect(readFileSync('a.yaml', 'utf8')).not.toBe(text);
}

const diagrams = [
  ...['mmd', 'md', 'mdx', 'adoc', 'svg'].map((type) => [`b.${type}`, '--view etcd']),
  ['b.md', '--format hugo'],
  ...['svg', 'html', 'drawio', 'png', 'pdf'].map((type) => [`b.${type}`, '--view canvas']),
] as [string, string][];
const pages = [
  ...['md', 'adoc'].flatMap((type) => [
    [`b.${type}`, '--view canvas'],
    [`b.${type}`, '--view connections'],
  ]),
  ['b.md', '--view canvas --format hugo'],
] as [string, string][];

describe('render -o', () => {
  it.each([...diagrams, ...pages])('replaces its %s of %s without a copy', async (file, view) => {
    await succeed(`render a.yaml ${view} -o ${file}`);
    const before = readFileSync(file);
    changeDesign();
    // A PDF takes seconds to paint its Chinese texts.
    const option = file.endsWith('.pdf') ? '--no-legend' : '--language zh';
    await succeed(`render a.yaml ${view} ${option} -o ${file}`);
    expect(readFileSync(file).equals(before)).toBe(false);
    expect(copies()).toEqual([]);
  });

  it.each(diagrams)('saves %s of %s before it loses its design', async (file, view) => {
    await succeed(`render a.yaml ${view} --design -o ${file}`);
    changeDesign();
    await succeed(`render a.yaml ${view} --design -o ${file}`);
    const before = readFileSync(file);
    expect(await succeed(`diff a.yaml ${file}`)).not.toContain('edit');
    expect(await succeed(`render a.yaml ${view} -o ${file}`)).toContain('had a design');
    expect(copies()).toEqual([before]);
  });

  it.each(diagrams)('saves %s of %s if it lacks a checksum and differs', async (file, view) => {
    const line = `render a.yaml ${view} -o ${file}`;
    await succeed(line);
    const before = readChecksum(readFileSync(file)).rest;
    writeFileSync(file, before);
    await succeed(line);
    expect(copies()).toEqual([]);
    writeFileSync(file, before);
    changeDesign();
    await succeed(line);
    expect(copies()).toEqual([before]);
  });

  it('refuses a PNG or PDF from another program', async () => {
    await succeed('render a.yaml --view canvas -o b.png');
    writeFileSync('b.png', withPngDensity(readChecksum(readFileSync('b.png')).rest, 0.75));
    writeFileSync('b.pdf', '%PDF-1.7\nmine\n');
    for (const file of ['b.png', 'b.pdf'])
      expect((await runCli(`render a.yaml --view canvas -o ${file}`)).status).toBe(2);
  });

  it('saves a firewall table as CSV, and refuses another table', async () => {
    await succeed('render a.yaml -o b.csv');
    const before = readFileSync('b.csv');
    await succeed('edit a.yaml --set cluster.apiServerPort=7443');
    await succeed('render a.yaml -o b.csv');
    expect(copies()).toEqual([before]);
    writeFileSync('b.csv', 'name,address\n');
    expect((await runCli('render a.yaml -o b.csv')).status).toBe(2);
  });
});

describe('render --update', () => {
  const mark = (words: string, content = ''): void =>
    writeFileSync('p.md', `<!-- quorate: a.yaml ${words} -->\n${content}<!-- /quorate -->\n`);

  it.each(['svg', 'png'])('saves a %s with a design that is in its place', async (type) => {
    await succeed(`render a.yaml --view canvas --design -o a.${type}`);
    const before = readFileSync(`a.${type}`);
    mark(`view=canvas picture=${type} no-design`);
    expect((await runCli('render --check p.md')).status).toBe(1);
    await succeed('render --update p.md');
    changeDesign();
    await succeed('render --update p.md');
    expect(copies()).toEqual([before]);
  });

  describe.each(pictureFormats)('with a picture in %s', (type) => {
    const file = `a.${type}`;
    const annotated = (picture: Buffer): Buffer =>
      type === 'png'
        ? Buffer.from(withPngText(picture, 'Comment', 'mine'))
        : Buffer.from(picture.toString().replace('</svg>', '<text>mine</text></svg>'));

    beforeEach(async () => {
      mark(`view=canvas picture=${type}`);
      await succeed('render --update p.md');
    });

    it.each([
      ['with', (picture: Buffer) => picture, 'You had edited'],
      ['without', (picture: Buffer) => readChecksum(picture).rest, 'The previous'],
    ])('saves an edit of a file %s a checksum, once', async (_, asWritten, said) => {
      const edited = annotated(asWritten(readFileSync(file)));
      writeFileSync(file, edited);
      changeDesign();
      expect((await runCli('render --check p.md')).status).toBe(1);
      expect([readFileSync(file), copies()]).toEqual([edited, []]);
      expect(await succeed('render --update p.md')).toContain(`${said} ${file}`);
      await succeed('edit a.yaml --apply more-masters');
      expect(await succeed('render --update p.md')).toContain(`Wrote ${file}`);
      expect(copies()).toEqual([edited]);
    });

    it('leaves a current file without a checksum alone', async () => {
      const { rest } = readChecksum(readFileSync(file));
      writeFileSync(file, rest);
      expect(await succeed('render --check p.md')).toBe('');
      await succeed('render --update p.md');
      expect([readFileSync(file), copies()]).toEqual([rest, []]);
    });
  });

  it('saves a page in which a block loses its design', async () => {
    mark('', (await runCli('render a.yaml --design --format markdown')).out);
    const before = readFileSync('p.md');
    await succeed('render --update p.md');
    expect(readFileSync('p.md', 'utf8')).not.toContain('quorate1:');
    expect(copies()).toEqual([before]);
  });

  it.each([
    ['design', 'p.md'],
    ['view=canvas design', 'a-design.svg'],
    ['view=canvas picture=png design', 'a-design.png'],
  ])('keeps the design of a block with “%s” up to date', async (words, file) => {
    mark(words);
    await succeed('render --update p.md');
    await succeed('render --check p.md');
    await succeed('edit a.yaml --set cluster.sshUser=ops');
    expect((await runCli('render --check p.md')).status).toBe(1);
    await succeed('render --update p.md');
    await succeed(`diff a.yaml ${file}`);
    expect(copies()).toEqual([]);
  });
});
