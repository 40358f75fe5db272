import { templateById } from '../../../src/design/model/templates/registry.ts';
import type { Locator } from '@playwright/test';
import { expect, test } from '../../support/fixtures.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';
import { withOneRegion } from '../../../src/testing/designs/one-region.ts';

const beside = { x: 900, y: 200 };

async function sketch({ canvas, page }: DesignerPage): Promise<void> {
  for (const _card of [1, 2]) await canvas.paletteEntry('load-balancer').click();
  for (const _card of [1, 2, 3]) await canvas.paletteEntry('control-plane').click();
  await page.getByRole('button', { name: 'On the masters' }).click();
}

function edgesOf(element: Locator): Promise<DOMRect> {
  return element.evaluate((each) => each.getBoundingClientRect().toJSON() as DOMRect);
}

test('after a reload, a zone takes its share but no host that the user placed', async ({
  designer,
}) => {
  const { canvas } = designer;
  await sketch(designer);
  await canvas.dropFromPalette('zone', beside);
  await designer.saved();
  await designer.reload();
  await canvas.dropFromPalette('zone', beside);
  await expect(designer.toast('lb-2 and master-2 moved to zone-b.')).toBeVisible();

  await canvas.dragInto(canvas.shape('host', 'master-2'), 'zone', 'zone-a');
  await canvas.dragInto(canvas.shape('host', 'master-3'), 'zone', 'zone-b');
  await canvas.dragInto(canvas.shape('host', 'master-1'), 'zone', 'zone-b');
  await designer.saved();
  await designer.reload();
  const { hosts } = await designer.topology();
  await canvas.dropFromPalette('zone', beside);
  await expect(canvas.shapes('zone')).toHaveCount(3);
  expect((await designer.topology()).hosts).toEqual(hosts);
});

test('the palette covers no name of a row, with “More” or during a preview', async ({
  designer,
  page,
}) => {
  const { canvas } = designer;
  await page.setViewportSize({ width: 1280, height: 720 });
  await sketch(designer);
  await canvas.dropFromPalette('zone', beside);
  await canvas.showWholePalette();
  await expect(canvas.paletteEntry('switch')).toBeInViewport({ ratio: 1 });
  const { right } = await edgesOf(page.getByRole('complementary').first());
  const name = canvas.root.getByText('Load balancers', { exact: true });
  expect((await edgesOf(name)).left).toBeGreaterThan(right);
  await canvas.carryFromPalette('zone', beside);
  await canvas.headOf(canvas.shape('zone', 'zone-b'));
  expect((await edgesOf(name)).left).toBeGreaterThan(right);
  // The dashed outline marks new and moved cards, so they need no sign.
  await expect(canvas.root.locator('[data-mark="moved"] [title] > svg:visible')).toHaveCount(0);
});

test('zoomed out, a note stays readable and the name of the region stays whole', async ({
  unopened: designer,
  page,
}) => {
  const { canvas } = designer;
  const design = withOneRegion(templateById('stacked-3-zones')!.build());
  await designer.startWith(design);
  await expect(canvas.shapes('region')).toHaveCount(1);
  await canvas.dropOnHost('note', 'master-1');
  await page.keyboard.insertText('On loan until May');
  await page.keyboard.press('Enter');
  while ((await canvas.zoom()) > 64) await canvas.press('zoom-out');
  const note = page.getByRole('button', { name: /^Note on master-1/ });
  const size = await note.evaluate((paper: HTMLElement) => {
    const scale = paper.getBoundingClientRect().height / paper.offsetHeight;
    return Number.parseFloat(getComputedStyle(paper).fontSize) * scale;
  });
  expect(size).toBeGreaterThan(10.9);
  const region = canvas.root.getByText('region-1', { exact: true });
  const lineHeight = await region.evaluate(
    (name) => name.clientHeight / Number.parseFloat(getComputedStyle(name).fontSize),
  );
  expect(lineHeight).toBeGreaterThan(1.2);
});

test('in “What if”, the row that lacks members is marked, and dead lines fade', async ({
  unopened: designer,
  page,
}) => {
  const { canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  await designer.simulation.begin();
  await canvas.select(canvas.shape('host', 'master-1'));
  await expect(designer.simulation.sentence).toContainText('master-1');
  await canvas.select(canvas.shape('host', 'master-2'));
  await expect(canvas.root.locator('[data-lacks]')).toHaveText(/1 up$/);
  const bus = page.locator('[data-kind="forwards"][data-played="dead"] > path:last-child').first();
  const [faded, usual] = await bus.evaluate((line) =>
    [line, line.parentElement!.firstElementChild!].map((each) => getComputedStyle(each).stroke),
  );
  expect(faded).not.toBe(usual);
});

test('the palette of a phone has one line for each Chinese name', async ({ designer, page }) => {
  await designer.switchLanguage();
  await page.setViewportSize({ width: 390, height: 844 });
  const name = designer.canvas.paletteEntry('load-balancer').getByText('负载均衡器');
  await expect.poll(async () => (await edgesOf(name)).height).toBeLessThan(20);
  await expect(page.getByRole('button', { name: '更多', exact: true })).toBeInViewport({
    ratio: 1,
  });
});

test.describe('before the canvas has arrived', () => {
  test.use({ serviceWorkers: 'block' });

  test('a drag shows a card, and its drop adds it', async ({ designer, page }) => {
    const { canvas } = designer;
    const held: (() => Promise<void>)[] = [];
    let isHeld = true;
    await page.route('**/assets/canvas-*.js', async (route) => {
      const isCanvas = (await (await route.fetch()).text()).includes('react-flow__pane');
      if (isHeld && isCanvas) held.push(() => route.continue());
      else await route.continue();
    });
    await page.reload({ waitUntil: 'commit' });
    await expect.poll(() => held.length).toBeGreaterThan(0);
    await canvas.paletteEntry('load-balancer').hover();
    await page.mouse.down();
    await page.mouse.move(620, 360, { steps: 4 });
    await expect(canvas.inHand).toHaveText('Load balancer');
    await page.mouse.up();
    await expect(canvas.inHand).toBeHidden();
    isHeld = false;
    await Promise.all(held.map((release) => release()));
    await expect(canvas.shape('host', 'lb-1')).toBeVisible();
  });
});
