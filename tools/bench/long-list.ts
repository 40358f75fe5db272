/**
 * Measures the processor time for a list of 190 and of 1,900 rows, in the page and in `new --hosts`.
 * `node dist-bench/long-list.js CHROMIUM RUNS` prints the medians as a table, and fails if ten times
 * the rows take more than `mostRatio` times as long.
 */
import { chromium } from '@playwright/test';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { processorTimeOf } from './processor-time.ts';
import { serveBuiltPage } from './serve.ts';

const [executablePath = '/usr/bin/chromium', runs = '3'] = process.argv.slice(2);
const mostRatio = 12;

/** A list with a rack for every 20 hosts, and a hypervisor for every four. */
function listOf(rows: number): string {
  const racks = Math.floor(rows / 60) * 3;
  const lines = Array.from({ length: rows }, (_, at) => {
    const [prefix, role] =
      at < 3 ? ['cp', 'master+etcd'] : at < 5 ? ['lb', 'load balancer'] : ['wk', 'worker'];
    const address = `10.8.${1 + Math.floor(at / 250)}.${(at % 250) + 1}`;
    return `${prefix}-${at},${role},${address},dc${at % 3},rack-${at % racks},esx-${at % (racks * 5)}\n`;
  });
  return `name,role,address,zone,rack,hypervisor\n${lines.join('')}`;
}

const timeOfCommand = (input: string): number =>
  processorTimeOf(['new', '--hosts', '-'], { input });

const site = await serveBuiltPage('dist');
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });

/** The time of the page and its workers from the paste until the preview has its button. */
async function timeOfPaste(list: string): Promise<number> {
  const page = await browser.newPage({
    locale: 'en',
    serviceWorkers: 'block',
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  await page.goto(site.address);
  await page.getByTestId(testIds.template('stacked-3-zones')).waitFor();
  await page.waitForLoadState('networkidle');
  await page.evaluate((text) => navigator.clipboard.writeText(text), list);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const processTime = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ProcessTime')!.value * 1000;
  };
  const start = await processTime();
  await page.keyboard.press('ControlOrMeta+v');
  await page.getByRole('button', { name: /^Apply [\d,]+ rows$/ }).waitFor({ timeout: 120_000 });
  const time = (await processTime()) - start;
  await page.close();
  return time;
}

for (const [name, timeOf] of Object.entries({
  'Paste in the page': timeOfPaste,
  'quorate new --hosts': timeOfCommand,
})) {
  const medians: number[] = [];
  for (const rows of [190, 1900]) {
    const times: number[] = [];
    for (let run = 0; run < Number(runs); run += 1) times.push(await timeOf(listOf(rows)));
    medians.push(times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)]!);
  }
  const [short, long] = medians as [number, number];
  const line = `${name}: ${short.toFixed(0)} ms for 190 rows, ${long.toFixed(0)} ms for 1,900, ratio ${(long / short).toFixed(1)} (at most ${mostRatio})\n`;
  const isTooSlow = long > short * mostRatio;
  process[isTooSlow ? 'stderr' : 'stdout'].write(line);
  if (isTooSlow) process.exitCode = 1;
}
await browser.close();
site.close();
