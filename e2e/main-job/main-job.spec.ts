import type { Locator } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';
import { doMainJob, mouseOf } from '../support/main-job.ts';

test('with the mouse, green takes 6 actions, Mermaid 2 and the zip 2', async ({ designer }) => {
  await doMainJob(designer, mouseOf(designer), 'On the masters');
});

test('the keyboard takes as many actions', async ({ designer }) => {
  const { page, canvas } = designer;
  // Only the Tab key moves the focus, so each button must be reachable with it.
  const press = async (target: Locator): Promise<void> => {
    await expect(target).toBeEnabled();
    for (let left = 80; left > 0; left -= 1) {
      if (await target.evaluate((element) => element === document.activeElement)) break;
      await page.keyboard.press('Shift+Tab');
    }
    await expect(target).toBeFocused();
    await page.keyboard.press('Enter');
  };
  await doMainJob(
    designer,
    { add: (card) => press(canvas.paletteEntry(card)), press },
    'On the masters',
  );
});
