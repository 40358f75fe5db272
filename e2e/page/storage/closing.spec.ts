import type { Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';

// The browser asks before the page closes, but only if edits would be lost.

/** Closes the page as a user does. Resolves to false if the browser asked and the user stayed. */
async function close(page: Page): Promise<boolean> {
  const closed = page.waitForEvent('close').then(() => true);
  const asked = page.waitForEvent('dialog').then(async (dialog) => {
    expect(dialog.type()).toBe('beforeunload');
    await dialog.dismiss();
    return false;
  });
  // The event that does not come ends with the page.
  asked.catch(() => undefined);
  closed.catch(() => undefined);
  await page.close({ runBeforeUnload: true });
  return Promise.race([closed, asked.catch(() => closed)]);
}

test('a page closes without a question, even right after an edit', async ({ designer, page }) => {
  await designer.rename('edited');
  expect(await close(page)).toBe(true);
});

test('without storage, the browser asks until the design is in a file', async ({ page }) => {
  await page.addInitScript(() => {
    const refuse = (): never => {
      throw new DOMException('blocked', 'SecurityError');
    };
    Object.defineProperty(IDBFactory.prototype, 'open', { value: refuse });
    Object.defineProperty(window, 'localStorage', { get: refuse });
  });
  const designer = new DesignerPage(page);
  await designer.open();
  await designer.rename('edited');
  expect(await close(page)).toBe(false);
  await expect(designer.designName).toHaveText('edited');
  const download = page.waitForEvent('download');
  await page.keyboard.press('Control+S');
  await download;
  expect(await close(page)).toBe(true);
});

test('Ctrl+S saves a name, a note or a value that is being typed', async ({
  unopened: designer,
  page,
}) => {
  const { canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.shape('host', 'lb-1').press('F2');
  await page.getByTestId(testIds.renameField).fill('edge');
  expect((await designer.saveFile()).text).toContain('"name": "edge"');
  await expect(canvas.shape('host', 'edge')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(canvas.shape('host', 'lb-1')).toBeVisible();

  await canvas.dropOnHost('note', 'master-1');
  await page.getByRole('textbox', { name: /^Note on/ }).fill('On loan');
  expect((await designer.saveFile()).text.match(/On loan/g)).toHaveLength(1);
  await expect(page.getByRole('button', { name: /^Note on/ })).toHaveCount(1);

  await test.step('Ctrl+S saves a value that is still being typed', async () => {
    await designer.openPanel('hosts');
    const cell = designer.hostsCell('Address of master-1');
    await cell.click();
    await page.keyboard.type('10.30.0.77');
    expect((await designer.saveFile()).text).toContain('"10.30.0.77"');
    await expect(cell).toBeFocused();
  });
});
