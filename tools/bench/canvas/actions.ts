/**
 * `node dist-bench/actions.js CHROMIUM [TEXT]` times the designer's actions that touch every host,
 * at 200 and 2,000 hosts, and prints the figures as JSON. With TEXT, only the cases whose name and
 * size contain it are run.
 *
 * Elements are found by CSS, because a search by role would itself keep the main thread busy.
 */
import { chromium, type BrowserContext, type Page } from '@playwright/test';
import { parse } from 'yaml';
import { topologySchema } from '../../../src/design/model/topology.ts';
import { inputFiles } from '../growth/inputs.ts';
import { serveBuiltPage } from '../serve.ts';
import { openDesign } from './designer.ts';
import { traceTasks, type TaskTimes } from './trace-tasks.ts';

const [executablePath = '/usr/bin/chromium', only = ''] = process.argv.slice(2);

export interface ActionFigures extends TaskTimes {
  readonly step: string;
  readonly hosts: number;
  /** Milliseconds on the clock until the result is shown. */
  readonly total: number;
}

interface Bench {
  readonly page: Page;
  readonly files: Readonly<Record<string, string>>;
  /** Measures `work`, which ends when its result is shown, and the tasks that follow from it. */
  readonly time: (step: string, work: () => Promise<unknown>) => Promise<void>;
}

/** Milliseconds that an idle page may spend on a blinking caret in a long list. */
const caretTime = 60;

const button = (page: Page, text: RegExp) => page.locator('button:enabled', { hasText: text });
const dialog = (page: Page) => page.locator('[role=dialog]');

/** Runs in the page. */
function dropFile([name, text]: readonly [string, string]): void {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], name));
  document.body.dispatchEvent(
    new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }),
  );
}

/** Opens the command palette with `command` as its first entry. */
async function findCommand(page: Page, command: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await dialog(page).locator('input').fill(command);
  await page.locator('[role=option]', { hasText: command }).first().waitFor();
}

const cases: Readonly<Record<string, (bench: Bench) => Promise<void>>> = {
  async paste({ page, files, time }) {
    const apply = button(page, /^Apply [\d,]+ rows$/);
    await page.evaluate((text) => navigator.clipboard.writeText(text), files['Power.csv']!);
    await time('paste: preview', async () => {
      await page.keyboard.press('ControlOrMeta+v');
      await apply.waitFor();
    });
    await dialog(page).locator('textarea').press('ControlOrMeta+End');
    await time('paste: type 5 letters', async () => {
      await page.keyboard.type('north', { delay: 150 });
      await apply.waitFor();
    });
    await time('paste: apply', async () => {
      await apply.click();
      await dialog(page).waitFor({ state: 'detached' });
    });
  },
  async plan({ page, files, time }) {
    await page.keyboard.press('Shift+D');
    const steps = page.locator('[role=tab]', { hasText: 'Steps' });
    await steps.waitFor();
    await page.evaluate(dropFile, ['vip.yaml', files['vip.yaml']!] as const);
    await page.locator('h2', { hasText: /^\d+ changes?$/ }).waitFor();
    await time('plan for a new VIP', async () => {
      await steps.click();
      await button(page, /^Download steps/).waitFor();
    });
  },
  async replace({ page, time }) {
    await page.locator('[data-action=show-hosts]').first().click();
    const name = page.locator('input[aria-label="Name of nl-prd-cp1"]');
    await name.fill('nl-stg-cp1');
    await name.press('Enter');
    const open = button(page, /^Replace everywhere/);
    // The pointer keeps the toast open.
    await open.hover();
    const confirm = button(page, /^Replace [\d,]+ values$/);
    await time('Replace everywhere: preview', async () => {
      await open.click();
      await confirm.waitFor();
    });
    await time('Replace everywhere: apply', async () => {
      await confirm.click();
      await page.locator('input[aria-label="Name of nl-stg-cp2"]').waitFor();
    });
  },
  async zone({ page, time }) {
    await findCommand(page, 'Add a zone like this');
    await time('Add a zone like this', async () => {
      await page.keyboard.press('Enter');
      await page.locator('.react-flow__node.selected').first().waitFor();
    });
  },
  async table({ page, time }) {
    await page.locator('[data-action=export]').first().click();
    await dialog(page)
      .locator('summary', { hasText: /^Documents/ })
      .click();
    await page.getByRole('combobox', { name: 'Table to export' }).click();
    await page.locator('[role=option]', { hasText: 'between sites' }).click();
    const download = await page.getByRole('button', { name: 'Download Table' }).elementHandle();
    await time('table between sites', () =>
      Promise.all([page.waitForEvent('download'), download?.click()]),
    );
  },
};

const site = await serveBuiltPage('dist');
const browser = await chromium.launch({
  executablePath,
  args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run'],
});
const figures: ActionFigures[] = [];

async function runCase(context: BrowserContext, name: string, hosts: number): Promise<void> {
  const files = inputFiles(hosts);
  const design = topologySchema.parse(parse(files['design.yaml']!));
  const { flow } = await openDesign(context, site.address, design);
  const { page } = flow;
  const time: Bench['time'] = async (step, work) => {
    await flow.rest(caretTime);
    let total = 0;
    const tasks = await traceTasks(page, async () => {
      const start = performance.now();
      await work();
      total = performance.now() - start;
      await flow.rest(caretTime);
    });
    figures.push({ step, hosts, total, ...tasks });
  };
  await cases[name]!({ page, files, time });
}

try {
  for (const name of Object.keys(cases)) {
    for (const hosts of [200, 2000].filter((each) => `${name} ${each}`.includes(only))) {
      const context = await browser.newContext({
        viewport: { width: 1440, height: 900 },
        locale: 'en',
        // The service worker's downloads would distort the measurement.
        serviceWorkers: 'block',
        // A turning spinner would count as work of the action.
        reducedMotion: 'reduce',
        permissions: ['clipboard-read', 'clipboard-write'],
      });
      context.setDefaultTimeout(180_000);
      await runCase(context, name, hosts);
      await context.close();
    }
  }
} finally {
  await browser.close();
  site.close();
}
process.stdout.write(`${JSON.stringify(figures)}\n`);
