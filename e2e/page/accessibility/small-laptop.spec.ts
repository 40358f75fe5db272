import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test.use({ viewport: { width: 911, height: 437 } });

test('a small laptop shows names and palette', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  await expect(canvas.shape('host', 'master-3').getByText('master-3').first()).toBeVisible();
  expect(await canvas.zoom()).toBeGreaterThan(0.45);
  await expect(page.getByRole('button', namedBy('palette:more'))).toBeInViewport({ ratio: 1 });
});

test.describe('at the usual size', () => {
  test.use({ viewport: { width: 1440, height: 900 } });

  test('+ stays under the pointer', async ({ unopened: designer }) => {
    const { page, canvas } = designer;
    await designer.startFrom('stacked-3-zones');
    await canvas.zoom();
    const plus = await page.locator('[data-counter=control-plane] button').last().boundingBox();
    for (const masters of [5, 7]) {
      await page.mouse.click(plus!.x + plus!.width / 2, plus!.y + plus!.height / 2);
      await expect(page.locator('[data-counter=control-plane] b')).toHaveText(String(masters));
    }
  });

  test('a panel takes the focus and gives it back, and the canvas is one stop', async ({
    unopened: designer,
  }) => {
    const { page, canvas } = designer;
    await designer.startFrom('stacked-3-zones');
    const tab = page.locator('[data-action=show-mermaid]');
    await page.keyboard.press('Tab');
    await tab.focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('tabpanel')).toBeVisible();
    for (const key of ['Tab', 'Tab']) await page.keyboard.press(key);
    await expect(
      page.getByRole('button', { name: /^Copy/ }).and(page.locator(':focus')),
    ).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(tab).toBeFocused();

    const shape = canvas.root.locator('[role=treeitem]:focus');
    await canvas.decisions.last().focus();
    for (const [key, count] of [
      ['Tab', 1],
      ['Tab', 0],
      ['Shift+Tab', 1],
      ['Shift+Tab', 0],
    ] as const) {
      await page.keyboard.press(key);
      await expect(shape).toHaveCount(count);
    }
  });
});

test.describe('on a tablet', () => {
  test.use({ viewport: { width: 1180, height: 820 }, hasTouch: true, isMobile: true });

  test('a finger drags a host to another zone', async ({ unopened: designer }) => {
    const { page, canvas } = designer;
    await designer.startFrom('stacked-3-zones');
    await canvas.zoom();
    const from = await canvas.headOf(canvas.shape('host', 'lb-2'));
    const to = await canvas.freeSpotIn('zone', 'zone-c');
    const touch = await page.context().newCDPSession(page);
    const origin = (await canvas.root.boundingBox())!;
    for (const part of [0, 0.1, 0.3, 0.6, 0.9, 1]) {
      const along = (axis: 'x' | 'y') => origin[axis] + from[axis] + (to[axis] - from[axis]) * part;
      await touch.send('Input.dispatchTouchEvent', {
        type: part === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: along('x'), y: along('y') }],
      });
    }
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(designer.undoButton(/lb-2.*zone-c/)).toBeEnabled();
  });
});
