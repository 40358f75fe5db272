import {
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { describe, expect, it } from 'vitest';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { topology } from '../../testing/topology-builder.ts';
import { folderWithDesign } from '../testing/design-folder.ts';

const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
const { at, quorate } = folderWithDesign(design);

const joinLines = (...lines: string[]): string => lines.join('\n');

describe('quorate render --update', () => {
  const readme = (inside: string): string =>
    joinLines(
      '# Cluster',
      '<!-- quorate: ha.topology.json view=traffic direction=LR -->',
      `${inside}<!-- /quorate -->`,
      'After.',
      '',
    );

  it('writes a block of an ordinary design that GitLab draws in an issue', async () => {
    const long = structuredClone(design);
    for (const [n, each] of [...long.hosts, ...long.failureDomains].entries())
      each.name = `twelve-long${n}`;
    for (const part of long.components)
      part.name = long.hosts.find(({ id }) => id === part.host)!.name;
    writeFileSync(at('long.json'), writeDocument(long));
    writeFileSync(at('long.md'), '<!-- quorate: long.json -->\n<!-- /quorate -->\n');
    await quorate('render', '--update', at('long.md'));
    const page = readFileSync(at('long.md'), 'utf8');
    expect(page).toContain('twelve-long4<br/>in twelve-long7');
    expect(page.length).toBeLessThan(2000);
  });

  it('updates the blocks of a page, then finds nothing to do', async () => {
    writeFileSync(at('README.md'), readme('old\n'));
    const stale = await quorate('render', '--update', '--check', at('README.md'));
    expect(stale.status).toBe(1);
    expect(stale.err).toContain(`README.md:2: the diagram of ha.topology.json view=traffic`);
    expect(stale.err).toContain('Run: quorate render --update ');
    expect(readFileSync(at('README.md'), 'utf8')).toBe(readme('old\n'));

    const { status, err } = await quorate('render', '--update', at('README.md'));
    expect({ status, err }).toEqual({
      status: 0,
      err: `${at('README.md')}: 1 of 1 diagrams updated.\n`,
    });
    const after = readFileSync(at('README.md'), 'utf8');
    expect(after).toMatch(
      /-->\n\n```mermaid\n---\ntitle: .*\n---\nflowchart LR\n[^]*```\n\n<!-- \/quorate -->\nAfter\.\n$/,
    );
    expect(await quorate('render', '--check', at('README.md'))).toMatchObject({
      status: 0,
      err: '',
    });
    await quorate('render', '--update', at('README.md'));
    expect(readFileSync(at('README.md'), 'utf8')).toBe(after);
    expect(readdirSync(at('.')).toSorted()).toEqual(['README.md', 'ha.topology.json']);

    const edited = { ...design, components: design.components.filter(({ id }) => id !== 'm3') };
    writeFileSync(
      at('ha.topology.json'),
      writeDocument({ ...edited, links: [], etcdClusters: [] }),
    );
    expect((await quorate('render', '--check', at('README.md'))).status).toBe(1);
  });

  it('draws the canvas into a picture beside the page', async () => {
    const text = joinLines(
      '<!-- quorate: ha.topology.json --view canvas --theme both -->',
      '<!-- /quorate -->',
      '',
    );
    writeFileSync(at('README.md'), text);
    expect((await quorate('render', '--check', at('README.md'))).status).toBe(1);
    expect((await quorate('render', '--update', at('README.md'))).status).toBe(0);
    const picture = at('ha-both.svg');
    const drawn = readFileSync(picture, 'utf8');
    expect(readFileSync(at('README.md'), 'utf8')).toContain('](ha-both.svg)\n');
    expect(drawn).toMatch(/^<svg /);
    expect(drawn).not.toContain('quorate1:');
    expect((await quorate('render', '--check', at('README.md'))).status).toBe(0);

    writeFileSync(picture, drawn.replace('master-1', 'master-9'));
    const stale = await quorate('render', '--check', at('README.md'));
    expect(stale).toMatchObject({ status: 1, err: expect.stringContaining('README.md:1: ') });
    expect((await quorate('render', '--update', at('README.md'))).status).toBe(0);
    expect(readFileSync(picture, 'utf8')).toBe(drawn);

    writeFileSync(picture, '<svg>mine</svg>');
    expect((await quorate('render', '--update', at('README.md'))).status).toBe(2);
    expect(readFileSync(picture, 'utf8')).toBe('<svg>mine</svg>');
  });

  it('keeps old markers and their pictures, and tells the form that XML allows', async () => {
    const block = (words: string) =>
      `<!-- quorate: ha.topology.json ${words} -->\n<!-- /quorate -->\n`;
    writeFileSync(at('old.md'), block('--view canvas --ports'));
    writeFileSync(at('new.md'), block('view=canvas ports'));
    const { err } = await quorate('render', '--update', at('old.md'), at('new.md'));
    expect(err).toMatch(/old\.md:1: .*: ha\.topology\.json view=canvas ports\n/);
    expect(err).not.toContain('new.md:1');
    expect(err.match(/^Wrote .*/gm)).toEqual([`Wrote ${at('ha-ports.svg')}`]);
    for (const file of ['old.md', 'new.md'])
      expect(readFileSync(at(file), 'utf8')).toContain('](ha-ports.svg)');
    expect(await quorate('render', '--check', at('old.md'))).toMatchObject({ status: 0, err: '' });
  });

  it('keeps a PNG up to date, and warns of one that it does not', async () => {
    const block = (words: string) =>
      `<!-- quorate: ha.topology.json view=canvas ${words} -->\n<!-- /quorate -->\n`;
    const check = async () => (await quorate('render', '--check', at('a.md'))).status;
    await quorate(
      'render',
      at('ha.topology.json'),
      '--view',
      'canvas',
      '--scale',
      '1',
      '-o',
      at('ha.png'),
    );
    writeFileSync(at('a.md'), block(''));
    expect((await quorate('render', '--update', at('a.md'))).err).toContain('Add picture=png');

    writeFileSync(at('a.md'), block('picture=png'));
    const { out } = await quorate('render', '--update', at('a.md'), '--format', 'json');
    expect(JSON.parse(out)).toEqual({
      files: [at('ha.png'), at('a.md')],
      pages: [{ file: at('a.md'), blocks: 1, stale: [1] }],
    });
    expect(readFileSync(at('a.md'), 'utf8')).toContain('](ha.png)');
    expect(await check()).toBe(0);

    // The text of the page stays the same, so only the picture is out of date.
    const before = readFileSync(at('ha.png'));
    writeFileSync(
      at('ha.topology.json'),
      writeDocument(design).replaceAll('10.0.0.100', '10.0.0.99'),
    );
    expect(await check()).toBe(1);
    await quorate('render', '--update', at('a.md'));
    expect(readFileSync(at('ha.png')).equals(before)).toBe(false);
    expect(await check()).toBe(0);
  });

  describe('of designs with the same name', () => {
    const block = (path: string, ...options: string[]): string =>
      `<!-- quorate: ${[path, 'view=canvas', ...options].join(' ')} -->\n<!-- /quorate -->\n`;
    /** Writes a design whose name is its path. */
    const writeDesign = (path: string): void => {
      mkdirSync(at(path.replace(/[^/]*$/, '')), { recursive: true });
      writeFileSync(
        at(path),
        writeDocument({ ...design, metadata: { name: path, description: '' } }),
      );
    };
    /** The names of the designs that a page shows. */
    const designsShownIn = (file: string): string[] =>
      [...readFileSync(at(file), 'utf8').matchAll(/\]\((.*?\.svg)\)/g)].map(
        ([, picture = '']) =>
          /<title>(.*?)<\/title>/.exec(readFileSync(at(picture), 'utf8'))?.[1] ?? '',
      );

    it.each([
      ['two folders', ['prod/cluster.json', 'staging/cluster.json']],
      ['equal folders', ['a/prod/cluster.json', 'b/prod/cluster.json', 'prod/cluster.json']],
      ['two formats', ['cluster.topology.json', 'cluster.json']],
      ['a name like a folder', ['b/cluster.json', 'a/cluster.json', 'a-cluster.json']],
    ])('shows each page its own: %s', async (_, paths) => {
      paths.forEach(writeDesign);
      const files = paths.map((path, n) => {
        writeFileSync(at(`${n}.md`), block(path));
        return `${n}.md`;
      });
      // Updates the pages one by one, then checks them together, and then has all blocks in one
      // page.
      for (const file of files) await quorate('render', '--update', at(file));
      expect(files.map(designsShownIn)).toEqual(paths.map((path) => [path]));
      expect(await quorate('render', '--check', ...files.map(at))).toMatchObject({ status: 0 });
      writeFileSync(at('all.md'), paths.map((path) => block(`./${path}`)).join('\n'));
      expect(await quorate('render', '--update', at('all.md'))).toMatchObject({ status: 0 });
      expect(designsShownIn('all.md')).toEqual(paths);
      expect(await quorate('render', '--check', ...files.map(at))).toMatchObject({ status: 0 });
    });

    it('keeps the name of a picture that a page already shows', async () => {
      writeDesign('staging/cluster.json');
      writeFileSync(at('s.md'), block('staging/cluster.json'));
      await quorate('render', '--update', at('s.md'));
      const before = readFileSync(at('s.md'), 'utf8');
      expect(before).toContain('](cluster.svg)');
      writeDesign('prod/cluster.json');
      writeFileSync(at('p.md'), block('prod/cluster.json'));
      await quorate('render', '--update', at('p.md'), at('s.md'));
      expect(readFileSync(at('s.md'), 'utf8')).toBe(before);
      expect(readFileSync(at('p.md'), 'utf8')).toContain('](prod-cluster.svg)');
    });
  });

  it('keeps line endings, symbolic links and file permissions', async () => {
    writeFileSync(at('page.md'), readme('').replaceAll('\n', '\r\n'), { mode: 0o600 });
    symlinkSync(at('page.md'), at('link.md'));
    expect((await quorate('render', '--update', at('link.md'))).status).toBe(0);
    const text = readFileSync(at('page.md'), 'utf8');
    expect(text.replaceAll('\r\n', '')).not.toContain('\n');
    expect(text).toContain('flowchart LR\r\n');
    expect(statSync(at('page.md')).mode & 0o777).toBe(0o600);
  });

  it.each([
    ['<!-- quorate: ha.topology.json -->\n', 1, 'has no end'],
    ['\n<!-- quorate: missing.json -->\n<!-- /quorate -->\n', 2, 'no such file'],
    ['<!-- quorate: ha.topology.json --view all -->\n<!-- /quorate -->\n', 1, '--view all'],
    ['<!-- quorate: ha.topology.json --output x -->\n<!-- /quorate -->\n', 1, '--output'],
    ['<!-- quorate: ha.topology.json --format pdf -->\n<!-- /quorate -->\n', 1, '--format pdf'],
    [
      '<!-- quorate: ha.topology.json picture=png -->\n<!-- /quorate -->\n',
      1,
      'only with view=canvas',
    ],
    [
      '<!-- quorate: ha.topology.json view=canvas picture=gif -->\n<!-- /quorate -->\n',
      1,
      'svg, png',
    ],
    ['<!-- quorate: /etc/passwd -->\n<!-- /quorate -->\n', 1, 'relative to this page'],
    ['<!-- quorate: https://example.org/x -->\n<!-- /quorate -->\n', 1, 'relative to this page'],
    ['<!-- quorate: . -->\n<!-- /quorate -->\n', 1, 'is not a file'],
    ['<!-- quorate: --view etcd -->\n<!-- /quorate -->\n', 1, 'Specify one topology'],
    ['<!-- quorate: a.json no-such -->\n<!-- /quorate -->\n', 1, '“a.json” and “no-such”'],
    ['<!-- quorate: no-such a.json -->\n<!-- /quorate -->\n', 1, '“no-such” and “a.json”'],
    ['<!-- quorate: README.md -->\n<!-- /quorate -->\n', 1, 'README.md'],
  ])('leaves all pages unchanged for %j', async (text, line, expected) => {
    writeFileSync(at('README.md'), text);
    writeFileSync(at('other.md'), readme('old\n'));
    const { status, err } = await quorate('render', '--update', at('other.md'), at('README.md'));
    expect(status).toBe(2);
    expect(err).toContain(`README.md:${line}: `);
    expect(err).toContain(expected);
    expect(err.trim().split('\n')).toHaveLength(1);
    expect(readFileSync(at('README.md'), 'utf8')).toBe(text);
    expect(readFileSync(at('other.md'), 'utf8')).toBe(readme('old\n'));
  });

  it('reports a page without blocks or with a misspelt marker', async () => {
    writeFileSync(at('plain.md'), '# Nothing\n<!-- quorat: ha.topology.json -->\n');
    const { status, err } = await quorate('render', '--check', at('plain.md'));
    expect(status).toBe(2);
    expect(err).toContain('No <!-- quorate: FILE --> block');
  });

  it('accepts view options only from the page', async () => {
    writeFileSync(at('README.md'), readme(''));
    const { status, err } = await quorate('render', '--update', '--view', 'etcd', at('README.md'));
    expect(status).toBe(2);
    expect(err).toContain('Set this option in the comment that opens the diagram’s block');
  });
});

it('names the picture that a block no longer uses', async () => {
  const page = at('moved.md');
  writeFileSync(page, '<!-- quorate: ha.topology.json view=canvas -->\n<!-- /quorate -->\n');
  expect((await quorate('render', '--update', page)).err).not.toContain('no longer');
  writeFileSync(page, readFileSync(page, 'utf8').replace('=canvas', '=canvas no-addresses'));
  expect((await quorate('render', '--update', page)).err).toMatch(/no longer uses \S*ha\S*\.svg/);
});
