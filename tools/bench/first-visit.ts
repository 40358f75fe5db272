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
  await page.addInitScript((selector) => {
    const node = { id: 'a', position: { x: 0, y: 0 }, data: { label: 'a' } };
    // For the bare page, which is empty without a graph.
    Object.assign(window, { graph: { nodes: [node], edges: [] } });
    const observer = new MutationObserver(() => {
      if (document.querySelector(selector) === null) return;
      observer.disconnect();
      // The event handlers are there after the task that added the elements.
      setTimeout(() => Object.assign(window, { usableAt: performance.now() }));
    });
    observer.observe(document, { childList: true, subtree: true });
  }, usedBy);
  await page.goto(address, { waitUntil: 'commit' });
  const found = await page.waitForFunction(() => {
    const paint = performance.getEntriesByName('first-contentful-paint')[0]?.startTime;
    const { usableAt: usable } = window as unknown as { usableAt?: number };
    if (paint === undefined || usable === undefined) return false;
    const scripts = (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
      .filter(({ name, responseEnd }) => name.endsWith('.js') && responseEnd < usable)
      .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0);
    return { paint, usable, scripts };
  });
  const figures = await found.jsonValue();
  await context.close();
  if (figures === false) throw new Error('the page was never drawn');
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
    visits[page].push(await visit(browser, `${site.address}`, usedBy));
  }
}
await browser.close();
for (const { site } of Object.values(pages)) site.close();
process.stdout.write(`${JSON.stringify(visits)}\n`);
