/**
 * Measures first visits with a slow processor and network. `node dist-bench/first-visit.js CHROMIUM
 * RUNS` opens the designer and the bare page in turns and prints the figures of each visit as JSON.
 */
import { chromium, type Browser } from '@playwright/test';
import { serveBuiltPage } from './serve.ts';

const [executablePath = '/usr/bin/chromium', runs = '5'] = process.argv.slice(2);

export interface Visit {
  /** Milliseconds from the request to the first paint. */
  readonly paint: number;
  /** Milliseconds until the page can be used: the palette, or the node of the bare page. */
  readonly usable: number;
  /** Compressed bytes of the scripts that were loaded by then. */
  readonly scripts: number;
}

/** 1.6 Mbit/s down, 0.75 Mbit/s up, and a processor that is 4 times slower. */
const network = {
  offline: false,
  latency: 150,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
};
const slowdown = 4;

/** Runs in the page. Waits for the element that makes the page usable, and returns the figures. */
async function figuresWhenUsable(selector: string): Promise<Visit> {
  await new Promise<void>((resolve) => {
    const check = (): void => {
      // The event handlers are there after the task that added the elements.
      if (document.querySelector(selector) !== null) setTimeout(resolve);
    };
    new MutationObserver(check).observe(document, { childList: true, subtree: true });
    check();
  });
  const usable = performance.now();
  const scripts = (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
    .filter(({ name, responseEnd }) => name.endsWith('.js') && responseEnd < usable)
    .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0);
  const [paint] = performance.getEntriesByName('first-contentful-paint');
  return { paint: paint?.startTime ?? Number.NaN, usable, scripts };
}

async function visit(browser: Browser, address: string, usedBy: string): Promise<Visit> {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    // The service worker's downloads would distort the measurement.
    serviceWorkers: 'block',
  });
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await cdp.send('Network.enable');
  await cdp.send('Network.emulateNetworkConditions', network);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  await cdp.send('Page.enable');
  await cdp.send('Page.setLifecycleEventsEnabled', { enabled: true });
  // The browser reports the paint. A script that waited for it in the page could delay it.
  const painted = new Promise<void>((resolve) => {
    cdp.on('Page.lifecycleEvent', ({ name }) => name === 'firstContentfulPaint' && resolve());
  });
  await page.goto(address, { waitUntil: 'commit' });
  await painted;
  const figures = await page.evaluate(figuresWhenUsable, usedBy);
  await context.close();
  return figures;
}

const pages = {
  designer: { site: await serveBuiltPage('dist'), usedBy: '[data-testid="palette-load-balancer"]' },
  bare: { site: await serveBuiltPage('dist-bench/bare-page'), usedBy: '.react-flow__node' },
};
const browser = await chromium.launch({
  executablePath,
  args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run'],
});
const visits: Record<keyof typeof pages, Visit[]> = { designer: [], bare: [] };
for (let run = 0; run < Number(runs); run += 1) {
  for (const page of ['designer', 'bare'] as const) {
    const { site, usedBy } = pages[page];
    visits[page].push(
      await visit(browser, `${site.address}${page === 'bare' ? '#one-node' : ''}`, usedBy),
    );
  }
}
await browser.close();
for (const { site } of Object.values(pages)) site.close();
process.stdout.write(`${JSON.stringify(visits)}\n`);
