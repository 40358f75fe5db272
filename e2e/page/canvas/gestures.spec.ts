import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
});

test('a drag on the empty canvas selects, and other drags move the view', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  const zone = canvas.shape('zone', 'zone-a');
  const start = await canvas.headOf(zone);
  const { x, y, width, height } = (await zone.boundingBox())!;
  const drag = async (dx: number, dy: number, button: 'left' | 'middle' = 'left') => {
    await page.mouse.move(x + width + 4, y + height + 30);
    await page.mouse.down({ button });
    await page.mouse.move(x + width + 4 + dx, y + height + 30 + dy, { steps: 4 });
    await page.mouse.up({ button });
  };
  await drag(-width - 8, -height - 34);
  await expect(zone).toHaveAttribute('aria-selected', 'true');
  expect(await canvas.headOf(zone)).toEqual(start);

  await page.keyboard.press('Escape');
  await drag(0, -20, 'middle');
  expect((await canvas.headOf(zone)).y).toBeCloseTo(start.y - 20, 0);
  await page.keyboard.down('Space');
  await drag(0, -20);
  await page.keyboard.up('Space');
  expect((await canvas.headOf(zone)).y).toBeCloseTo(start.y - 40, 0);
});

test('H leads to a cell of Hosts, and a click on Worker then adds a host', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  await page.keyboard.press('h');
  await expect(page.locator('[data-cell]:focus')).toBeVisible();
  await canvas.select(canvas.shape('host', 'master-2'));
  await page.keyboard.press('h');
  await expect(page.locator('[data-cell="name host-master-2"]')).toBeFocused();
  await canvas.paletteEntry('worker').click();
  await expect(canvas.shapes('host')).toHaveCount(9);
});

test('no panel covers the button that cancels a download', async ({ unopened: designer }) => {
  const { page } = designer;
  await page.evaluate(() => {
    // The job never starts, so that its progress stays.
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (this: Worker, question: { name?: string }) {
      if (question.name !== 'bundleZip') postMessage.call(this, question);
    };
  });
  await designer.press('show-files');
  await page.getByRole('button', namedBy('files:downloadDraft')).click();
  const cancel = page
    .getByTestId(testIds.toasts)
    .getByRole('button', namedBy('app:toasts.stopTask'));
  for (const panel of ['hosts', 'mermaid', 'problems', 'files'] as const) {
    await designer.press(`show-${panel}`);
    await cancel.click({ trial: true });
  }
  await cancel.click();
  await expect(cancel).toBeHidden();
});
