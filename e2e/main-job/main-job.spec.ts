import type { Locator } from '@playwright/test';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { expect, test } from '../support/fixtures.ts';
import { drawAndExport, mouseOf, type PaletteCard } from '../support/main-job.ts';

test('with the mouse, green takes 6 actions, Mermaid 2 and the zip 2', async ({ designer }) => {
  await drawAndExport(designer, mouseOf(designer), 'On the masters');
});

test('the keyboard takes as many actions', async ({ designer }) => {
  const { page, canvas } = designer;
  // Only keys move the focus, so each button must be reachable with them.
  const walkTo = async (target: Locator, key: string): Promise<void> => {
    await expect(target).toBeEnabled();
    for (let left = 80; left > 0; left -= 1) {
      if (await target.evaluate((element) => element === document.activeElement)) break;
      await page.keyboard.press(key);
    }
    await expect(target).toBeFocused();
  };
  const press = async (target: Locator, key = 'Shift+Tab'): Promise<void> => {
    await walkTo(target, key);
    await page.keyboard.press('Enter');
  };
  // The palette is one Tab stop, inside which the arrow keys move.
  const add = async (card: PaletteCard): Promise<void> => {
    await walkTo(page.getByTestId(testIds.palette).locator('[tabindex="0"]'), 'Shift+Tab');
    await press(canvas.paletteEntry(card), 'ArrowDown');
  };
  await drawAndExport(designer, { add, press }, 'On the masters');
});
