import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

const halfScreen = { width: 830, height: 800 };

test('the menu opens below its button after the window has changed its width', async ({
  designer,
}) => {
  const { page } = designer;
  const button = page.getByRole('button', { name: 'Menu', exact: true });
  const menu = page.getByRole('menu');
  for (const size of [{ width: 1280, height: 720 }, halfScreen]) {
    await page.setViewportSize(size);
    await expect(button).toHaveText(size === halfScreen ? '' : 'Menu');
    await button.press('Enter');
    const { y, height } = (await button.boundingBox())!;
    await expect.poll(async () => (await menu.boundingBox())?.y).toBeGreaterThan(y + height);
    await page.keyboard.press('Escape');
    await expect(button).toBeFocused();
  }
});

test('the templates of the start page end above the next heading', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await page.setViewportSize(halfScreen);
  await designer.open();
  const tile = (await page.getByRole('button', { name: /with external etcd/ }).boundingBox())!;
  const heading = (await page
    .getByRole('heading', { name: /Import an existing cluster/ })
    .boundingBox())!;
  expect(heading.y).toBeGreaterThan(tile.y + tile.height);
});

test('in a low window, the wheel scrolls the start page over blank space', async ({ designer }) => {
  const { page } = designer;
  await page.setViewportSize({ width: 900, height: 500 });
  await designer.canvas.root.getByTestId(testIds.template('stacked-3-zones')).waitFor();
  const goal = page.getByRole('button', namedBy('canvas:empty.goals.both'));
  await expect(goal).not.toBeInViewport({ ratio: 1 });
  // The margin to the right of the templates.
  await page.mouse.move(892, 250);
  await page.mouse.wheel(0, 600);
  await expect(goal).toBeInViewport({ ratio: 1 });
});
