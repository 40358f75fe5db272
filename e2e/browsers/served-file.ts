import { testIds } from '../../src/page/ui/test-ids.ts';
import { freePort } from '../support/free-port.ts';
import { WorkingCopy } from '../support/working-copy.ts';
import { ProgramGroup, waitForValue, type Browser } from './browser.ts';
import { UserPage } from './page.ts';

const byId = (id: string): string => `[data-testid="${id}"]`;

/** Adds a master on the page, and renames a zone in an editor. Returns the text of the file. */
export async function editServedFile(
  start: (programs: ProgramGroup) => Promise<Browser>,
): Promise<string> {
  const programs = new ProgramGroup();
  const copy = new WorkingCopy(String(await freePort()));
  try {
    await copy.start();
    const browser = await start(programs);
    await browser.send('window/rect', { x: 0, y: 0, width: 1440, height: 960 });
    const page = new UserPage(browser);
    await page.open(copy.url);
    await page.see(byId(testIds.saveState), /prod\.topology/);
    await page.click(byId(testIds.paletteItem('control-plane')));
    await waitForValue('the master in the file', async () => /master-4/.exec(copy.read()));
    copy.replace('name: zone-a', 'name: fra');
    await page.see(`${byId(testIds.changes)} li`, /fra/);
    return copy.read();
  } finally {
    await programs.end();
    await copy.end();
  }
}
