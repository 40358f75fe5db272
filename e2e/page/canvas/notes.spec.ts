import type { Locator, Page } from '@playwright/test';
import { expect, test } from '../../support/fixtures.ts';

const field = (page: Page): Locator => page.getByRole('textbox', { name: /^Note on/ });
const note = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

test('writes, moves and deletes notes', async ({ unopened: designer, page }) => {
  const { canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  const [first, second] = [canvas.shape('host', 'master-1'), canvas.shape('host', 'master-2')];

  await test.step('the drop puts the caret into the note, and an empty one disappears', async () => {
    await canvas.dropFromPalette('note', await canvas.headOf(first));
    await expect(field(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(field(page)).toBeHidden();
    await expect(page.getByRole('button', { name: /^Note on/ })).toHaveCount(0);
  });

  await test.step('Enter of an input method does not end the note', async () => {
    await canvas.dropFromPalette('note', await canvas.headOf(first));
    await page.keyboard.type('<b>On loan</b>');
    await field(page).dispatchEvent('keydown', { key: 'Enter', isComposing: true });
    await expect(field(page)).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(note(page, 'Note on master-1: <b>On loan</b>')).toBeFocused();
    await expect(note(page, 'Note on master-1: <b>On loan</b>')).toContainText('<b>On');
  });

  await test.step('the mouse and the keys give it to another host', async () => {
    await canvas.drag(note(page, 'Note on master-1: <b>On loan</b>'), await canvas.headOf(second));
    await expect(note(page, 'Note on master-2: <b>On loan</b>')).toBeFocused();
    await page.keyboard.press('Shift+ArrowRight');
    await expect(note(page, 'Note on master-3: <b>On loan</b>')).toBeFocused();
  });

  await test.step('it is changed, deleted, brought back and saved', async () => {
    await page.keyboard.press('Enter');
    await field(page).fill('Until May');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Delete');
    await expect(note(page, 'Note on master-3: Until May')).toBeHidden();
    await page.keyboard.press('ControlOrMeta+z');
    await expect(note(page, 'Note on master-3: Until May')).toBeVisible();
    await designer.saved();
    await designer.reload();
    await expect(note(page, 'Note on master-3: Until May')).toBeVisible();
  });

  await test.step('on free space, it stays where it is dropped', async () => {
    const free = note(page, 'Note on the design: For the board');
    const distanceTo = async (spot: { x: number; y: number }): Promise<number> => {
      const { x, y } = await canvas.headOf(free);
      return Math.hypot(x - spot.x, y - spot.y);
    };
    await canvas.dropFromPalette('note', { x: 1250, y: 650 });
    await page.keyboard.insertText('For the board');
    await page.keyboard.press('Enter');
    expect(await distanceTo({ x: 1250, y: 650 })).toBeLessThan(60);
    await canvas.drag(free, { x: 1200, y: 300 });
    await expect.poll(() => distanceTo({ x: 1200, y: 300 })).toBeLessThan(20);
  });
});

test('shows the note that is written on a phone', async ({ unopened: designer, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await designer.startFrom('stacked-3-zones');
  await designer.canvas.showWholePalette();
  await designer.canvas.paletteEntry('note').click();
  await page.keyboard.insertText('For the board');
  await expect(field(page)).toBeInViewport({ ratio: 1 });
});
