import type { BrowserContext } from '@playwright/test';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

/** Share of the pixels that two pictures of the page do not have in common. */
async function difference(context: BrowserContext, ...pictures: readonly Buffer[]) {
  const page = await context.newPage();
  const share = await page.evaluate(
    async (sources) => {
      const [a = [], b = []] = await Promise.all(
        sources.map(async (source) => {
          const image = new Image();
          image.src = `data:image/png;base64,${source}`;
          await image.decode();
          const canvas = new OffscreenCanvas(image.width, image.height);
          const context = canvas.getContext('2d');
          context?.drawImage(image, 0, 0);
          return context?.getImageData(0, 0, image.width, image.height).data ?? [];
        }),
      );
      let differing = 0;
      for (let at = 0; at < a.length; at += 4) {
        if (Math.abs((a[at] ?? 0) - (b[at] ?? 0)) > 8) differing += 4;
      }
      return differing / a.length;
    },
    pictures.map((picture) => picture.toString('base64')),
  );
  await page.close();
  return share;
}

test('a visit starts with the page as it was left', async ({ designer }) => {
  const { page } = designer;
  const look = page.locator('#first-look');
  await designer.startFrom('stacked-3-zones');
  await expect(designer.verdict.sentence).toBeVisible();
  await designer.reload();
  await expect(look).toBeHidden();
  await expect(designer.verdict.sentence).toBeVisible();
  await designer.judged();
  const left = await page.screenshot();

  let load = (): void => undefined;
  const held = new Promise<void>((resolve) => {
    load = resolve;
  });
  await page.route('**/assets/app-*.js', async (route) => {
    await held;
    await route.continue();
  });
  await page.reload({ waitUntil: 'commit' });
  await expect(look).toBeVisible();
  expect(await difference(page.context(), left, await page.screenshot())).toBeLessThan(0.005);
  load();
  await expect(look).toBeHidden();
  expect(await difference(page.context(), left, await page.screenshot())).toBeLessThan(0.005);
});

test('the canvas stays in place when the verdict arrives', async ({ designer }) => {
  const { page, canvas, verdict } = designer;
  let load = (): void => undefined;
  const held = new Promise<void>((resolve) => {
    load = resolve;
  });
  await page.route('**/assets/verdict-bar-*.js', async (route) => {
    await held;
    await route.continue();
  });
  await designer.reload();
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
