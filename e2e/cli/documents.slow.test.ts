import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { marked } from 'marked';
import { beforeAll, describe, expect, it } from 'vitest';
import { findProgram, type TestProgram } from '../../tools/check/tools.ts';
import { bundledFontFile } from '../../src/cli/picture/bundled-font.ts';
import { templates } from '../../src/design/model/templates/registry.ts';
import { commandLine } from './command-line.ts';

const { folder, quorate } = commandLine();
const design = 'design.json';
/** Ends a shortcode, an expression of MDX, front matter and an attribute of AsciiDoc. */
const name = 'Pay "A": {{% x %}} {y} ---';

const at = (file: string): string => path.join(folder, file);
const read = (file: string): string => readFileSync(at(file), 'utf8');
function write(file: string, content: string): void {
  mkdirSync(path.dirname(at(file)), { recursive: true });
  writeFileSync(at(file), content);
}

function program(id: TestProgram, args: readonly string[], env = {}): string {
  const found = findProgram(id);
  if ('missing' in found) throw new Error(found.missing);
  const options = { cwd: folder, timeout: 540_000, env: { ...process.env, ...env } };
  return execFileSync(found.path, args, { ...options, encoding: 'utf8', stdio: 'pipe' });
}

async function render(...args: readonly string[]): Promise<void> {
  const { status, err } = await quorate(['render', design, ...args]);
  expect(status === 0 ? '' : err).toBe('');
}

beforeAll(async () => {
  const { out } = await quorate(['new', '--template', 'stacked-3-zones']);
  write(design, JSON.stringify({ ...(JSON.parse(out) as object), metadata: { name } }));
});

it('writes pages that Hugo builds without a theme, with their pictures', async () => {
  write('site/config.toml', 'title = "t"\n');
  for (const layout of ['single', 'list'])
    write(`site/layouts/_default/${layout}.html`, '{{ .Title }} {{ .Content }}');
  for (const page of ['page', 'bundle/index', 'section/_index']) {
    await render('--view', 'canvas', '--format', 'hugo', '-o', `site/content/${page}.md`);
  }
  await render('--format', 'hugo', '-o', 'site/content/mermaid.md');
  await render('--view', 'connections', '--format', 'hugo', '-o', 'site/content/ports.md');
  program('hugo', ['--source', 'site', '--cacheDir', at('cache')]);
  for (const page of ['page', 'bundle', 'section']) {
    const html = read(`site/public/${page}/index.html`);
    expect(html).toMatch(/^Pay &#34;A&#34;: \{\{% x %\}\}/);
    expect(read(`site/public/${page}/${/<img src="([^"]+)"/.exec(html)?.[1]}`)).toMatch(/^<svg /);
  }
  expect(read('site/public/mermaid/index.html')).toContain('language-mermaid');
  expect(read('site/public/ports/index.html')).toContain('<td>10250</td>');
});

it.each([
  ['config.toml', 'title = "t"', 'part/_index'],
  // Old and new versions of Hugo publish a section at different ugly addresses.
  ['config/_default/config.yaml', 'uglyURLs: true', 'docs/My Bundle/index'],
])(
  'lets marked blocks find their pictures in a Hugo site with %s',
  async (file, settings, other) => {
    const site = `site-${path.extname(file).slice(1)}`;
    write(`${site}/${file}`, `${settings}\n`);
    for (const layout of ['single', 'list'])
      write(`${site}/layouts/_default/${layout}.html`, '{{ .Content }}');
    write(`${site}/prod.json`, (await quorate(['new', '--template', 'stacked-3-zones'])).out);
    const pages = {
      'docs/page': '',
      'docs/pixels': 'picture=png',
      'bundle/index': '',
      [other]: '',
      'part/page': 'ports',
    };
    for (const [page, words] of Object.entries(pages)) {
      const block = `<!-- quorate: ${page.replace(/[^/]+/g, '..')}/prod.json view=canvas ${words} -->\n<!-- /quorate -->\n`;
      write(`${site}/content/${page}.md`, `---\ntitle: x\n---\n\n${block}`);
      expect((await quorate(['render', '--update', `${site}/content/${page}.md`])).status).toBe(0);
    }
    await quorate([
      'render',
      `${site}/prod.json`,
      '--view',
      'canvas',
      '-o',
      `${site}/content/docs/own.md`,
    ]);
    program('hugo', ['--source', site, '--cacheDir', at('cache')]);
    const shown = readdirSync(at(`${site}/public`), { recursive: true, encoding: 'utf8' })
      .filter((each) => each.endsWith('.html'))
      .flatMap((each) => {
        const source = /<img src="([^"]+)"/.exec(read(`${site}/public/${each}`))?.[1];
        return source === undefined ? [] : at(path.join(site, 'public', each, '..', source));
      });
    expect(shown).toHaveLength(6);
    expect(shown.filter((picture) => !existsSync(picture))).toEqual([]);
  },
);

it('writes pages whose comments are valid XML, as Confluence and EPUB need', async () => {
  await quorate(['new', '--template', 'stacked-3-zones', '-o', 'prod.json']);
  write('marked.md', '<!-- quorate: prod.json view=canvas ports -->\n<!-- /quorate -->\n');
  expect((await quorate(['render', '--update', 'marked.md'])).status).toBe(0);
  expect(read('marked.md')).toContain('](prod-ports.svg)');
  const pages = ['marked.md'];
  // The comment with the design is encoded, so only some designs have two hyphens in a row.
  for (const { id } of templates) {
    await quorate(['new', '--template', id, '-o', `${id}.json`]);
    expect((await quorate(['render', `${id}.json`, '--design', '-o', `${id}.md`])).status).toBe(0);
    expect((await quorate(['diff', `${id}.json`, `${id}.md`])).status).toBe(0);
    pages.push(`${id}.md`);
  }
  expect(pages.some((page) => read(page).includes('-\nquorate1+-'))).toBe(true);
  write(
    'pages.xml',
    `<body>${pages.map((page) => marked(read(page), { async: false })).join('')}</body>`.replace(
      /<img [^>]*/g,
      '$&/',
    ),
  );
  expect(program('xmllint', ['--noout', 'pages.xml'])).toBe('');
});

it('writes AsciiDoc so that both its PDF and its HTML have the picture, whatever its name', async () => {
  const pages = ['Übersicht', 'cluster(prod)', 'my cluster', 'a[1] {b} 50% #2 & c'];
  const said = new Map<string, string>();
  for (const page of pages) {
    await render('--view', 'canvas', '-o', `${page}.adoc`);
    const again = ['render', design, '--view', 'canvas', '--ports', '-o', `${page}.adoc`];
    said.set(page, (await quorate(again)).err);
  }
  // One process for all pages, because Asciidoctor takes long to start.
  const files = pages.map((page) => `${page}.adoc`);
  program('asciidoctor', files, { LC_ALL: 'C.UTF-8' });
  program('asciidoctor-pdf', files, { LC_ALL: 'C.UTF-8' });
  for (const [page, err] of said) {
    const [, source = ''] = /<img src="([^"]+)"/.exec(read(`${page}.html`)) ?? [];
    expect(err).toContain(`Wrote ${page}.adoc\nWrote ${decodeURIComponent(source)}\n`);
    expect(program('pdftotext', [`${page}.pdf`, '-']), `PDF of ${page}`).toContain('master-1');
  }
});

it('writes “first … last” only for workers whose names are a range', async () => {
  const cardOf = async (file: string, names: readonly string[]): Promise<string> => {
    await quorate(['new', '--template', 'single-master', '-o', file]);
    await quorate([
      'edit',
      file,
      ...names.flatMap((each, n) => ['--put', `${each} worker 10.0.0.${61 + n}`]),
    ]);
    const { out } = await quorate(['render', file, '--view', 'canvas']);
    return out
      .replaceAll('&#8230;', '…')
      .replace(/<[^>]*>/g, ' ')
      .replace(/\s+/g, ' ');
  };
  const mixed = await cardOf(
    'mixed.json',
    'web-1 db-1 gpu-7 db-2 cache-3 db-3 gpu-8 db-4 web-9'.split(' '),
  );
  expect(mixed).toContain('web-1, web-9 db-1 … db-4 gpu-7, gpu-8 cache-3');
  const range = Array.from({ length: 9 }, (_, n) => `worker-${n + 11}`);
  expect(await cardOf('range.json', range)).toContain('worker-11 … worker-19');
});

it('puts the pictures of Antora into the images of the module', async () => {
  write('docs/antora.yml', 'name: c\n');
  for (const page of ['arch', 'ops/arch', 'ops/控制 平面']) {
    const file = `docs/modules/ROOT/pages/${page}.adoc`;
    await render('--view', 'canvas', '-o', file);
    const html = program('asciidoctor', ['-o', '-', file]);
    expect(html).toContain('<h1>Pay ');
    const source = /<img src="([\w./-]+)"/.exec(html)?.[1];
    expect(read(`docs/modules/ROOT/images/${source}`)).toMatch(/^<svg /);
  }
});

describe('MDX', () => {
  it('gets no comment and no braces, and still opens as the design', async () => {
    await render('--design', '-o', 'diagram.mdx');
    await render('--view', 'canvas', '-o', 'picture.mdx');
    expect(read('diagram.mdx')).toMatch(/^```mermaid\n[^`]*```\n[^{}<]*$/);
    expect(read('picture.mdx')).not.toMatch(/[{}<]/);
    expect((await quorate(['import', 'diagram.mdx', '-o', 'back.json'])).status).toBe(0);
    expect((await quorate(['diff', design, 'back.json'])).out).toBe('No differences\n');
  });
});

it.each([['a.md'], ['a.mdx'], ['a.adoc'], ['h.md', '--format', 'hugo'], ['a.drawio']])(
  'replaces its own %s, but not one that somebody has worked on',
  async (file, ...format) => {
    await render('-o', file, ...format);
    await render(
      '-o',
      file,
      ...format,
      ...(file === 'a.drawio' ? ['--ports'] : ['--direction', 'TD']),
    );
    write(
      file,
      file === 'a.drawio'
        ? read(file).replace('host="Quorate"', 'host="Electron"')
        : `${read(file)}\nMine.\n`,
    );
    expect((await quorate(['render', design, '-o', file, ...format])).status).toBe(2);
  },
);

it('answers in JSON with the written files, or with the diagram', async () => {
  const answer = async (...args: string[]): Promise<unknown> =>
    JSON.parse((await quorate(['render', design, '--format', 'json', ...args])).out);
  expect(await answer('--view', 'canvas', '-o', 'answer.md')).toEqual({
    files: ['answer.md', 'answer.svg'],
    notes: [],
  });
  expect(await answer()).toEqual({
    files: [],
    notes: [],
    content: expect.stringMatching(/^---\ntitle: .*\n---\nflowchart /),
  });
});

it('writes a draw.io file that opens as the design', async () => {
  await render('--design', '-o', 'board.drawio');
  expect((await quorate(['diff', design, 'board.drawio'])).out).toBe('No differences\n');
});

it('has shapes in a draw.io file that are read as its hosts, without the legend', async () => {
  await render('-o', 'shapes.drawio');
  write(
    'shapes.drawio',
    read('shapes.drawio').replace('value="Title and legend"', '$& visible="0"'),
  );
  expect((await quorate(['import', 'shapes.drawio', '-o', 'shapes.json'])).status).toBe(0);
  const names = (file: string): string[] =>
    (JSON.parse(read(file)) as { hosts: { name: string }[] }).hosts
      .map((host) => host.name)
      .toSorted();
  expect(names('shapes.json')).toEqual(names(design));
});

it('writes the connections as CSV, and keeps them up to date in a page', async () => {
  await render('-o', 'ports.csv');
  expect(read('ports.csv')).toContain(
    'all load balancers,10.0.0.11 10.0.0.12,all masters,10.0.0.21 10.0.0.22 10.0.0.23,6443,TCP,',
  );
  write('ports.md', `<!-- quorate: ${design} view=connections -->\n<!-- /quorate -->\n`);
  expect((await quorate(['render', '--update', 'ports.md'])).status).toBe(0);
  expect(read('ports.md')).toContain('| 2380 | TCP |');
});

it.each([
  [['--view', 'traffic', '--format', 'drawio'], 'works only with --view canvas'],
  [['--view', 'canvas', '-o', 'x.csv'], 'works only with --view connections'],
  [['--view', 'connections', '-o', 'x.png'], 'is a table'],
  [['--view', 'connections', '--ports'], 'is a table'],
  [['--format', 'drawio', '--theme', 'both'], 'only one theme'],
])('refuses %j', async (args, said) => {
  expect(await quorate(['render', design, ...args])).toMatchObject({
    status: 2,
    err: expect.stringContaining(said),
  });
});

it('takes the names of --fail for a partition, too', async () => {
  await render('--view', 'canvas', '--partition', 'zone:zone-a|host:master-2', '-o', 'apart.svg');
  expect(read('apart.svg')).toContain('unusable');
});

it.each(['canvas', 'cluster'])(
  'has all fonts of the view %s in the PDF, and text to find',
  async (view) => {
    await render('--view', view, '-o', `${view}.pdf`);
    const fonts = program('pdffonts', [`${view}.pdf`])
      .trim()
      .split('\n')
      .slice(2);
    expect(fonts.length).toBeGreaterThan(0);
    for (const font of fonts) expect(font).toMatch(/Arimo.* yes yes yes /);
    expect(program('pdftotext', [`${view}.pdf`, '-'])).toContain('master-3');
  },
);

it('keeps the words of an SVG apart and inside where librsvg has only DejaVu', async () => {
  await render('--view', 'canvas', '--fail', 'zone:zone-a', '-o', 'wide.svg');
  write(
    'fonts.conf',
    `<fontconfig><dir>${path.dirname(bundledFontFile())}</dir><cachedir>${at('cache')}</cachedir></fontconfig>`,
  );
  program('rsvg-convert', ['-f', 'pdf', '-o', 'wide.pdf', 'wide.svg'], {
    FONTCONFIG_FILE: at('fonts.conf'),
  });
  const boxes = program('pdftotext', ['-bbox', 'wide.pdf', '-']);
  const words = new Map(
    Array.from(
      boxes.matchAll(/xMin="([\d.]+)".*xMax="([\d.]+)".*>(.+)</g),
      ([, from, to, word]) => [word, [Number(from), Number(to)]],
    ),
  );
  expect(words.has('api-vip')).toBe(true);
  expect(Math.max(...[...words.values()].flat())).toBeLessThan(
    Number(/width="([\d.]+)"/.exec(boxes)?.[1]),
  );
});
