import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import '../configs/tools.ts';
import { unreachableRegistry } from './registry.ts';

const root = path.resolve(import.meta.dirname, '../..');
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-install-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function run(program: string, args: readonly string[], cwd: string) {
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, encoding: 'utf8' });
  return { status, out: stdout, err: stderr };
}

it('works where it is installed from its archive, outside of its checkout', async ({
  task,
  skip,
}) => {
  // Without scripts, because the tests use the build that is already there.
  const pack = ['pack', '--ignore-scripts', '--pack-destination', folder];
  expect(run('npm', pack, root)).toMatchObject({ status: 0 });
  const archive = readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? '';

  const project = path.join(folder, 'project');
  mkdirSync(project);
  expect(run('npm', ['init', '--yes'], project).status).toBe(0);
  const options = ['--omit=dev', '--no-audit', '--no-fund', '--prefer-offline'];
  const patience = ['--fetch-timeout=60000', '--fetch-retries=1'];
  const install = ['install', ...options, ...patience];
  const installed = run('npm', [...install, `../${archive}`], project);
  const reason = installed.status === 0 ? undefined : unreachableRegistry(installed.err);
  if (reason !== undefined) {
    task.meta.notRun = reason;
    skip(reason);
  }
  expect(installed).toMatchObject({ status: 0 });
  const packages = readdirSync(path.join(project, 'node_modules'));
  expect(packages).toContain('@resvg');
  for (const name of [
    '@mermaid-js',
    'jsdom',
    'react',
    'vite',
    'dejavu-fonts-ttf',
    '@expo-google-fonts',
  ])
    expect(packages).not.toContain(name);
  const files = readdirSync(path.join(project, 'node_modules/quorate'), {
    recursive: true,
    withFileTypes: true,
  }).filter((entry) => entry.isFile());
  expect(files.length).toBeLessThan(900);
  expect(files.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['Arimo-LICENSE.txt', 'DejaVu-LICENSE.txt']),
  );

  const program = path.join(project, 'node_modules/.bin/quorate');
  const quorate = (...args: string[]) => run(program, args, project);
  expect(quorate('--version').out).toMatch(/^\d+\.\d+\.\d+\n$/);
  expect(quorate('new', '--template', 'stacked-3-zones', '-o', 'a.json').status).toBe(0);
  expect(quorate('check', 'a.json')).toMatchObject({ status: 0 });
  expect(quorate('export', 'a.json', '-o', 'bundle', '--install-scripts')).toMatchObject({
    status: 0,
  });
  expect(existsSync(path.join(project, 'bundle/RUNBOOK.md'))).toBe(true);
  // These load its fonts, and the packages that are installed beside it.
  for (const file of ['a.png', 'a.pdf']) {
    const written = { status: 0, err: expect.stringContaining(`Wrote ${file}`) };
    expect(quorate('render', 'a.json', '--design', '-o', file)).toMatchObject(written);
  }
  // Mermaid's views use another font than the canvas.
  expect(quorate('render', 'a.json', '--view', 'etcd', '-o', 'b.png')).toMatchObject({ status: 0 });
  expect(quorate('import', 'a.png', '-o', 'b.json')).toMatchObject({ status: 0 });

  // The variable keeps it from opening a browser.
  const env = { ...process.env, CI: 'true' };
  const server = spawn(program, ['serve', '--port', '0'], { env });
  try {
    const [text] = (await once(server.stdout, 'data')) as [Buffer];
    const [url = ''] = /http:\S+/.exec(text.toString()) ?? [];
    const page = await fetch(url);
    expect(page.headers.get('content-type')).toMatch(/^text\/html/);
    expect(await page.text()).toContain('<title>Quorate</title>');
    expect(await (await fetch(`${url}manual/`)).text()).toContain('Quorate Manual</title>');
    expect((await fetch(`${url}manual/search.js`)).status).toBe(200);
    expect(await (await fetch(`${url}manual/search.en.json`)).text()).toContain('Restore etcd');
    expect(await (await fetch(`${url}licenses.txt`)).text()).toContain('## minisearch');
    expect((await fetch(`${url}manual/images/hosts.webp`)).status).toBe(200);
    expect((await fetch(`${url}..%2fpackage.json`)).status).toBe(404);
  } finally {
    server.kill();
  }
});
