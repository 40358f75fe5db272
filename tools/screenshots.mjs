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
const PICTURES = { 'en-US': 'designer.png', 'zh-CN': 'designer.zh-CN.png' };

/** @param {string[]} args */
const quorate = (...args) =>
  execFileSync('node', ['dist-cli/quorate.js', ...args], { cwd: ROOT, encoding: 'utf8' }).trim();

quorate('render', '--update', 'docs/examples/README.md', 'docs/examples/README.zh-CN.md');

const found = findBrowser();
if ('missing' in found) throw new Error(found.missing);
// The part of a share link after the #, which opens the design in every language.
const design = quorate('share', DESIGN);

const server = await preview({ root: ROOT, preview: { host: '127.0.0.1', open: false } });
const browser = await chromium.launch({ executablePath: found.path, args: ['--no-sandbox'] });
try {
  for (const [locale, file] of Object.entries(PICTURES)) {
    const page = await browser.newPage({
      locale,
      viewport: { width: 1440, height: 800 },
      deviceScaleFactor: 1.5,
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    await page.goto(`${server.resolvedUrls?.local[0]}#${design}`);
    await page.getByRole('application').getByText('master-2').first().waitFor();
    await page.getByRole('button', { name: 'Mermaid', exact: true }).click();
    // The second view, Load balancing, fits into the panel as a whole.
    await page.getByRole('tab').nth(1).click();
    await page.getByRole('img', { name: /Mermaid/ }).waitFor();
    await page.mouse.move(0, 0);
    // The design moves into the space that the panel leaves.
    await page.waitForTimeout(1000);
    await page.screenshot({ path: path.join(ROOT, 'docs/images', file) });
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
