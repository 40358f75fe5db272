/**
 * `npm run docs:pictures` renews the drawn pictures in `docs/examples/` and the screenshots in
 * `docs/images/`. Needs the build (`npm run build`) and Chromium.
 */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { chromium } from '@playwright/test';
import { preview } from 'vite';
import { findBrowser } from './check/browser.mjs';

const ROOT = path.resolve(import.meta.dirname, '..');
const DESIGN = 'docs/examples/stacked-3-zones.topology.json';
const ENDINGS = { 'en-US': '.png', 'zh-CN': '.zh-CN.png' };

/** @typedef {import('@playwright/test').Page} Page */

/** @type {(page: Page, action: string) => Promise<void>} */
const press = (page, action) => page.locator(`[data-action=${action}]`).first().click();

/**
 * How each picture is reached from the first page.
 * @type {Record<string, (page: Page) => Promise<void>>}
 */
const PICTURES = {
  async designer(page) {
    await openDesign(page);
    await press(page, 'show-mermaid');
    // The second view, Load balancing, fits into the panel as a whole.
    await page.getByRole('tab').nth(1).click();
    await page.getByRole('img', { name: /Mermaid/ }).waitFor();
  },
  async hosts(page) {
    await openDesign(page);
    await press(page, 'show-hosts');
    await page.getByRole('textbox').first().waitFor();
  },
  async 'what-if'(page) {
    await openDesign(page);
    await press(page, 'toggle-simulation');
    await page.getByRole('button', { name: 'zone-a', exact: true }).first().click();
    await page.getByText(/^The API keeps working$|^API 保持可用$/).waitFor();
  },
  async 'find-a-design'(page) {
    await press(page, 'menu');
    await page.getByRole('menuitem', { name: /Find a design|查找设计/ }).click();
    await page.getByRole('dialog').getByText('kube-vip').first().waitFor();
  },
};

/** @param {string[]} args */
const quorate = (...args) =>
  execFileSync('node', ['dist-cli/quorate.js', ...args], { cwd: ROOT, encoding: 'utf8' }).trim();

/** @param {Page} page */
async function openDesign(page) {
  // The part of a share link after the # opens the design in every language.
  const link = `${page.url()}#${quorate('share', DESIGN)}`;
  await page.goto('about:blank');
  await page.goto(link);
  await page.getByRole('application').getByText('master-2').first().waitFor();
}

quorate('render', '--update', 'docs/examples/README.md', 'docs/examples/README.zh-CN.md');

const found = findBrowser();
if ('missing' in found) throw new Error(found.missing);

const server = await preview({ root: ROOT, preview: { host: '127.0.0.1', open: false } });
const browser = await chromium.launch({ executablePath: found.path, args: ['--no-sandbox'] });
try {
  for (const [locale, ending] of Object.entries(ENDINGS)) {
    for (const [name, reach] of Object.entries(PICTURES)) {
      const page = await browser.newPage({
        locale,
        viewport: { width: 1440, height: 800 },
        deviceScaleFactor: 1.5,
        reducedMotion: 'reduce',
        serviceWorkers: 'block',
      });
      await page.goto(server.resolvedUrls?.local[0] ?? '');
      await reach(page);
      await page.mouse.move(0, 0);
      // The design moves into the space that the panel leaves.
      await page.waitForTimeout(1000);
      await page.screenshot({ path: path.join(ROOT, 'docs/images', name + ending) });
      await page.close();
    }
  }
} finally {
  await browser.close();
  await server.close();
}
