import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test.use({ preloads: true });

test('leaving the page stores no copy of it', async ({ unopened: designer }) => {
  const { page } = designer;
  await designer.startFrom('stacked-3-zones');
  await designer.reload();
  await expect(designer.verdict.sentence).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify(localStorage).length)).toBeLessThan(20_000);
});

test('the canvas stays in place when the verdict arrives', async ({ unopened: designer }) => {
  const { page, canvas, verdict } = designer;
  let load = (): void => undefined;
  const held = new Promise<void>((resolve) => {
    load = resolve;
  });
  await page.route('**/assets/verdict-bar-*.js', async (route) => {
    await held;
    await route.continue();
  });
  await designer.open();
  await page.getByRole('button', namedBy('canvas:empty.all')).click();
  await designer.starters.choose('stacked-3-zones');
  await expect(canvas.shape('host', 'master-1')).toBeVisible();
  const before = await canvas.root.boundingBox();
  await expect(verdict.root).toHaveCount(0);
  load();
  await expect(verdict.root).toBeVisible();
  expect(await canvas.root.boundingBox()).toEqual(before);
});

test('the palette works before the canvas has arrived', async ({ designer }) => {
  const { page, canvas } = designer;
  let load = (): void => undefined;
  const held = new Promise<void>((resolve) => {
    load = resolve;
  });
  await page.route('**/assets/canvas-*.js', async (route) => {
    await held;
    await route.continue();
  });
  await page.reload({ waitUntil: 'commit' });
  const carry = async (): Promise<void> => {
    await canvas.paletteEntry('load-balancer').hover();
    await page.mouse.down();
    await page.mouse.move(900, 200, { steps: 3 });
  };
  await carry();
  await page.mouse.up();
  await canvas.paletteEntry('control-plane').click();
  await carry();
  load();
  await expect(canvas.shapes('host')).toHaveCount(2);
  await page.mouse.up();
  await expect(canvas.shapes('load-balancer')).toHaveCount(2);
});

test('each prerendered page has the templates', async ({ request }) => {
  const html = await (await request.get('./')).text();
  const pages = html.split('<template lang=').slice(1);
  expect(pages.length).toBeGreaterThan(0);
  for (const page of pages) expect(page).toMatch(/>(?:All \d+ templates|全部 \d+ 个模板)</);
});
