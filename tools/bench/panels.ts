/**
 * Measures how long Mermaid and Files take to open. `node dist-bench/panels.js CHROMIUM RUNS` opens
 * each panel in new browser profiles, and prints the figures as JSON.
 */
import { chromium, type Browser, type Page } from '@playwright/test';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { serveBuiltPage } from './serve.ts';

const [executablePath = '/usr/bin/chromium', runs = '5'] = process.argv.slice(2);

/** All figures are milliseconds. */
export interface PanelOpenings {
  /** From the click until the panel shows its content. */
  readonly first: number;
  /** Like `first`, but the click follows the verdict at once, so nothing is preloaded. */
  readonly atOnce: number;
  readonly later: number;
  /** The longest task between the verdict and the first click. 0 if none took 50 ms. */
  readonly longestTask: number;
}

/** The elements that each panel has when it is complete. */
const contents = {
  mermaid: [`[data-testid=${testIds.diagram}] img`, `[data-testid=${testIds.codeEditor}]`],
  files: [`[data-testid=${testIds.configs}] article`],
};
type Panel = keyof typeof contents;

/** Milliseconds for which the user reads the verdict before the first click. */
const reading = 5000;

/** Runs in the page. */
async function clickAndSee(button: HTMLElement, selectors: readonly string[]): Promise<number> {
  const start = performance.now();
  button.click();
  do await new Promise(requestAnimationFrame);
  while (selectors.some((each) => document.querySelector(each) === null));
  await new Promise(requestAnimationFrame);
  return performance.now() - start;
}

/** Runs in the page. */
async function longestTaskWithin(milliseconds: number): Promise<number> {
  let longest = 0;
  new PerformanceObserver((tasks) => {
    longest = Math.max(longest, ...tasks.getEntries().map(({ duration }) => duration));
  }).observe({ type: 'longtask' });
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
  return longest;
}

/** Opens a template in a new browser profile, and waits for its verdict. */
async function pageWithVerdict(browser: Browser, address: string): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    // The service worker's downloads would distort the measurement.
    serviceWorkers: 'block',
  });
  await page.goto(address);
  await page.getByTestId(testIds.template('stacked-3-zones')).click();
  await page.getByTestId(testIds.verdictSentence).waitFor();
  return page;
}

async function measureOpenings(
  browser: Browser,
  address: string,
  panel: Panel,
): Promise<PanelOpenings> {
  const action = `[data-action=show-${panel}]`;
  const unrested = await pageWithVerdict(browser, address);
  const atOnce = await unrested.locator(action).evaluate(clickAndSee, contents[panel]);
  await unrested.close();
  const page = await pageWithVerdict(browser, address);
  const longestTask = await page.evaluate(longestTaskWithin, reading);
  const button = page.locator(action);
  const first = await button.evaluate(clickAndSee, contents[panel]);
  await button.click();
  await page.waitForTimeout(1000);
  const later = await button.evaluate(clickAndSee, contents[panel]);
  await page.close();
  return { first, atOnce, later, longestTask };
}

const site = await serveBuiltPage('dist');
const browser = await chromium.launch({
  executablePath,
  args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run'],
});
const openings: Record<Panel, PanelOpenings[]> = { mermaid: [], files: [] };
for (let run = 0; run < Number(runs); run += 1) {
  for (const panel of ['mermaid', 'files'] as const)
    openings[panel].push(await measureOpenings(browser, site.address, panel));
}
await browser.close();
site.close();
process.stdout.write(`${JSON.stringify(openings)}\n`);
