import { readFile, readdir } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { wholeLabel } from '../support/labels.ts';
import { serveBuildBelow } from '../support/static-server.ts';
import { ProgramGroup, waitForValue, type Browser } from './browser.ts';
import { CONTROL, ENTER, ESCAPE, SHIFT, UserPage } from './page.ts';

const byId = (id: string): string => `[data-testid="${id}"]`;
const canvas = `${byId(testIds.canvas)} *`;

/** Draws, checks, fixes, exports and shares a design. Returns the link, which opens it again. */
export async function doMainJob(
  start: (programs: ProgramGroup) => Promise<Browser>,
): Promise<string> {
  const programs = new ProgramGroup();
  const server = await serveBuildBelow('/');
  try {
    const browser = await start(programs);
    await browser.send('window/rect', { x: 0, y: 0, width: 1440, height: 960 });
    const { port } = server.address() as AddressInfo;
    const page = new UserPage(browser);
    const job = mainJob(page, `http://127.0.0.1:${port}/`, browser.home);
    return await job.catch(async (error: unknown) => {
      const shown = await page.run('return document.body.innerText');
      throw new Error(`${String(error)}\nThe page shows:\n${String(shown)}`, { cause: error });
    });
  } finally {
    server.close();
    await programs.end();
  }
}

async function mainJob(page: UserPage, address: string, downloads: string): Promise<string> {
  await page.open(address);
  // The palette is visible before its script has run.
  await page.see('.react-flow__pane');
  await page.drag(byId(testIds.paletteItem('load-balancer')), { x: 700, y: 400 });
  await page.see(byId(testIds.nextStep), /^Next: masters$/);
  await page.see(canvas, /^lb-1$/);
  await page.click('[data-action="show-library"]');
  await page.click('[data-action="new-design"]');
  await page.click(byId(testIds.template('stacked-3-zones')));
  await page.see(byId(testIds.verdictSentence), /^Survives .*zone/);
  await page.click(byId(testIds.paletteItem('control-plane')));
  await page.see(canvas, /^master-4$/);
  // Until the check has ended, the list has the fixes of the design before.
  await page.see(byId(testIds.verdictSentence), /^Fails if zone-a/);

  await page.click(byId(testIds.step));
  await page.see(canvas, /^master-5$/);

  await page.click('[data-action="export"]');
  await page.see(`${byId(testIds.dialog)} img`, wholeLabel('export:picture.preview'));
  await page.press(ESCAPE);

  await page.press(SHIFT, 'E');
  const END_OF_ZIP = 'PK\u0005\u0006';
  await waitForValue('a whole zip', async () => {
    const zip = (await readdir(downloads)).find((file) => file.endsWith('.zip'));
    const content = zip && (await readFile(path.join(downloads, zip), 'latin1'));
    return content?.includes(END_OF_ZIP) ? content : null;
  });

  await page.press(SHIFT, 'L');
  await page.see(byId(testIds.toast), /^Link copied/);
  await page.see(byId(testIds.saveState), wholeLabel('app:saveState.saved'));
  await page.open(address);
  await page.see(canvas, /^master-5$/);

  const link = await page.paste();
  await page.click('[data-action="show-library"]');
  await page.click('[data-action="new-design"]');
  await page.see(byId(testIds.template('stacked-3-zones')));
  await page.open(link);
  await page.see(canvas, /^master-5$/);
  await renameAndUndo(page);
  return link;
}

/** Enter and a click elsewhere commit a whole name, and undo takes back a whole name. */
async function renameAndUndo(page: UserPage): Promise<void> {
  await page.click(canvas, /^master-5$/);
  await page.click('#inspector input');
  await page.typeOver('fra');
  await page.press(ENTER);
  await page.see(canvas, /^fra$/);
  await page.press(CONTROL, 'z');
  await page.see(canvas, /^master-5$/);
  await page.typeOver('muc');
  await page.click(canvas, /^lb-1$/);
  await page.see(canvas, /^muc$/);
  await page.press(CONTROL, 'z');
  await page.see(canvas, /^master-5$/);
}
