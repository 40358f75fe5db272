/**
 * `npm run docs:pictures` renews the drawn pictures in `docs/examples/` and the screenshots in
 * `docs/images/`. Needs the build (`npm run build`) and Chromium.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { preview } from 'vite';
import { findBrowser } from './check/browser.ts';

const ROOT = path.resolve(import.meta.dirname, '..');
const read = (file: string) => readFileSync(path.join(ROOT, file), 'utf8');
const [, HOSTS = ''] = /```csv\n([^`]+)/.exec(read('docs/first-cluster.md')) ?? [];
const CHINESE: Record<string, string> = JSON.parse(read('src/locales/zh.json'));
/** GitHub shows a picture at most about 830 px wide, so a wider window makes its text too small. */
const WIDTH = 1140;
const ENDINGS = { 'en-US': '.webp', 'zh-CN': '.zh-CN.webp' };

const press = (page: Page, action: string): Promise<void> =>
  page.locator(`[data-action=${action}]`).first().click();

const click = (page: Page, name: RegExp): Promise<void> =>
  page.getByRole('button', { name }).first().click();

/** Matches the end of a label, in both languages. */
const label = (text: string): RegExp => new RegExp(`(?:${text}|${CHINESE[text]})$`);

async function enter(page: Page, name: RegExp, value: string): Promise<void> {
  await page.getByRole('textbox', { name }).fill(value);
  await page.keyboard.press('Enter');
}

async function paste(page: Page, rows: string): Promise<void> {
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(rows)})`);
  await page.keyboard.press('ControlOrMeta+v');
  await click(page, /7 rows|7 行/);
}

/** Each walk begins on the empty page, and takes pictures on its way. */
const WALKS: ((page: Page, picture: (name: string) => Promise<void>) => Promise<void>)[] = [
  async function firstCluster(page, picture) {
    await press(page, 'show-library');
    await click(page, /^Rename|^重命名/);
    await enter(page, label('Name'), 'prod');
    await page.keyboard.press('Escape');
    for (const kind of ['Load balancer', 'Load balancer', 'Master', 'Master', 'Master'])
      await click(page, label(kind));
    await click(page, label('On the masters'));
    await picture('sketch');
    await paste(page, HOSTS);
    await press(page, 'show-hosts');
    await page.getByRole('textbox', { name: label('etcd backup target') }).waitFor();
    await picture('hosts');
    await enter(page, /Address of api-vip|api-vip.*地址/, '10.20.0.10');
    await enter(page, /Interface of lb-1|lb-1.*网卡/, 'ens192');
    await enter(page, label('DNS name of the API'), 'k8s.corp.example');
    await enter(page, label('etcd backup target'), 's3://backup/prod');
    await click(page, label('Accept suggestions'));
    await press(page, 'show-problems');
    await click(page, label('Yes to both'));
    await press(page, 'show-files');
    await page.getByText(label('Ready to install')).waitFor();
    await page.getByText('maxconn').first().waitFor();
    await picture('files');
    await press(page, 'show-mermaid');
    await page.getByRole('tab', { name: label('Zones') }).click();
    await page
      .getByTestId('diagram')
      .getByRole('img', { name: /Zones|可用区/ })
      .waitFor();
    await picture('mermaid');
    await press(page, 'toggle-simulation');
    await click(page, /^fra$/);
    await page.getByText(label('The API stays up')).first().waitFor();
    await picture('what-if');
  },
  async function twoSites(page, picture) {
    // The README begins with this picture, so a smaller window makes its text larger.
    await page.setViewportSize({ width: 1040, height: 560 });
    await openChoice(page, 'two-sites');
    await press(page, 'toggle-simulation');
    await click(page, /^east$/);
    await picture('two-sites');
  },
  async function routedSites(page, picture) {
    await openChoice(page, 'vip-across-subnets');
    await click(page, /clients reach|如何访问/);
    await page.locator('[data-front=dns]').waitFor();
    await picture('endpoint');
  },
  async function findDesign(page, picture) {
    await click(page, label('Any one zone'));
    await page.getByRole('dialog').getByText('kube-vip').first().waitFor();
    await picture('find-a-design');
  },
];

const quorate = (...args: string[]) =>
  execFileSync('node', ['dist-cli/quorate.js', ...args], { cwd: ROOT, encoding: 'utf8' }).trim();

async function openChoice(page: Page, name: string): Promise<void> {
  // The part of a share link after the # opens the design in every language.
  const link = `${page.url()}#${quorate('share', `docs/choices/${name}.topology.yaml`)}`;
  await page.goto('about:blank');
  await page.goto(link);
  await page
    .getByTestId(/^(?:step|line-menu)$/)
    .first()
    .waitFor();
}

async function savePicture(page: Page, file: string): Promise<void> {
  await page.mouse.move(0, 0);
  // The design moves into the space that the panel leaves.
  await page.waitForTimeout(2000);
  // WebP takes a quarter of the space of PNG, and only Chromium's own protocol offers it.
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 80 });
  writeFileSync(path.join(ROOT, 'docs/images', file), data, 'base64');
}

/** Draws the README's picture and the Mermaid blocks of `diagrams.md`, for the tutorial's design. */
function drawFirstCluster() {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-'));
  writeFileSync(path.join(folder, 'hosts.csv'), HOSTS);
  const edits = read('docs/first-cluster.md').match(/^quorate (?:new|edit) [^`]+/gm) ?? [];
  const script = ['quorate() { node "$0" "$@"; }', ...edits].join('\n');
  execFileSync('sh', ['-ec', script, path.join(ROOT, 'dist-cli/quorate.js')], { cwd: folder });
  for (const [language, ending] of Object.entries({ en: '', zh: '.zh-CN' })) {
    const render = ['render', path.join(folder, 'prod.topology.yaml'), '--language', language];
    quorate(
      ...render,
      '--view=canvas',
      '--theme=both',
      '--force',
      '-o',
      `docs/images/prod${ending}.svg`,
    );
    const page = `docs/diagrams${ending}.md`;
    writeFileSync(
      path.join(ROOT, page),
      read(page).replace(
        /(?<=```mermaid\n)[^`]+/,
        () => `${quorate(...render, '--view=cluster')}\n`,
      ),
    );
  }
  rmSync(folder, { recursive: true });
}

drawFirstCluster();
quorate('render', '--update', 'docs/examples');

const found = findBrowser();
if ('missing' in found) throw new Error(found.missing);

const server = await preview({ root: ROOT, preview: { host: '127.0.0.1', open: false } });
const browser = await chromium.launch({
  executablePath: found.path,
  args: ['--no-sandbox', '--force-device-scale-factor=1.5'],
});
try {
  for (const [locale, ending] of Object.entries(ENDINGS)) {
    for (const walk of WALKS) {
      const page = await browser.newPage({
        locale,
        viewport: { width: WIDTH, height: 720 },
        deviceScaleFactor: 1.5,
        reducedMotion: 'reduce',
        permissions: ['clipboard-write'],
        serviceWorkers: 'block',
      });
      await page.goto(server.resolvedUrls?.local[0] ?? '');
      await walk(page, (name) => savePicture(page, name + ending));
      await page.close();
    }
  }
} finally {
  await browser.close();
  await server.close();
}
