import { readFile } from 'node:fs/promises';
import { runnerImport } from 'vite';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { stackedThreeZones } from '../../../src/design/model/templates/stacked-3-zones.ts';
import { offeredSlides, type Slide } from '../../../src/picture/slides/slides.ts';
import type * as Simulation from '../../../src/picture/slides/simulate-slide.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, wholeLabel } from '../../support/labels.ts';
import { readZip } from '../../support/zip.ts';

const starter = 'stacked-3-zones';
const index = indexTopology(stackedThreeZones.build());

let simulateSlide: typeof Simulation.simulateSlide;

// A slide needs the rules, whose list only Vite can load.
test.beforeAll(async () => {
  const { module } = await runnerImport<typeof Simulation>('/src/picture/slides/simulate-slide.ts');
  ({ simulateSlide } = module);
});

function slideOf(id: string): Slide {
  const slide = offeredSlides(index).find((each) => each.id === id);
  if (slide === undefined) throw new Error(`There is no slide ${id}.`);
  return slide;
}

const progress = (number: number, of: number): RegExp =>
  wholeLabel('presentation:progress', { number, of });

const detailsOf = (id: string): string =>
  label(simulateSlide(index, slideOf(id)).effect ?? { en: id });
const titleOf = (id: string): string => label(simulateSlide(index, slideOf(id)).title);

test('works by keyboard alone, from start to end', async ({ unopened: designer }) => {
  const { page } = designer;
  await designer.startFrom(starter);
  await page.keyboard.press('Shift+P');
  const setup = page.getByRole('dialog', namedBy('presentation:title'));
  await expect(setup.getByRole('listitem').first()).toBeVisible();
  await expectAccessible(designer, 'choosing', '[role=dialog]');
  await expect(setup.getByRole('button', namedBy('presentation:start'))).toBeFocused();
  await page.keyboard.press('Enter');
  const show = page.getByTestId(testIds.presentation);
  const picture = show.getByRole('img', { name: titleOf('intact') });
  const heading = show.getByRole('heading', { level: 2 }).last();
  await expect(heading).toHaveText(titleOf('intact'));
  await expect(show.getByText(progress(1, 6))).toBeVisible();
  await expect(picture).toBeVisible();
  const drawn = await picture.evaluate((image: HTMLImageElement) =>
    image.decode().then(() => image.naturalWidth),
  );
  expect(drawn).toBeGreaterThan(200);

  await page.keyboard.press('Space');
  await expect(show.locator('header')).toContainText(detailsOf('suggested:holder'));
  await show.getByRole('button', namedBy('presentation:notes')).press('Enter');
  await expect(show.getByRole('list', namedBy('presentation:times'))).toContainText(
    /[\d.–]+ s.*api-vip.*lb-1.*lb-2/,
  );
  await page.keyboard.press('ArrowRight');
  await expect(show.locator('header')).toContainText(detailsOf('suggested:master'));
  await page.keyboard.press('PageDown');
  await expect(show.locator('header')).toContainText(detailsOf('suggested:place'));
  await page.keyboard.press('End');
  await expect(show.locator('header')).toContainText(detailsOf('suggested:two'));
  await expect(
    show.getByText(label(simulateSlide(index, slideOf('suggested:two')).report.sentence)).last(),
  ).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(show.getByText(progress(6, 6))).toBeVisible();
  await page.keyboard.press('PageUp');
  await page.keyboard.press('ArrowLeft');
  await expect(show.getByText(progress(4, 6))).toBeVisible();
  await page.keyboard.press('Home');
  await expect(heading).toHaveText(titleOf('intact'));
  await expect(show.getByRole('button', namedBy('presentation:previous'))).toHaveAttribute(
    'aria-disabled',
    'true',
  );
  await expectAccessible(designer, 'a page', `[data-testid=${testIds.presentation}]`);
  await show.getByRole('button', namedBy('presentation:leave')).click();
  await expect(show).toBeHidden();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement === null)).toBe(true);
  await expect(designer.canvas.shape('host', 'lb-1')).toBeVisible();
});

test('shows the chosen slides in order, stores them in the design, exports them', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startFrom(starter);
  await designer.chooseFromMenu('present');
  const setup = page.getByRole('dialog', namedBy('presentation:title'));
  await setup.getByRole('checkbox', { name: titleOf('suggested:master') }).uncheck();
  await setup.getByRole('checkbox', { name: titleOf('suggested:cut') }).uncheck();
  await setup
    .getByRole('button', namedBy('presentation:earlier', { title: titleOf('suggested:place') }))
    .click();
  const shown = setup.getByRole('list', namedBy('presentation:shown')).getByRole('listitem');
  await expect(shown).toHaveCount(4);
  await expect(shown.nth(1)).toContainText(titleOf('suggested:place'));

  const download = page.waitForEvent('download');
  await setup.getByRole('button', namedBy('presentation:exportSvg')).click();
  const file = await download;
  expect(file.suggestedFilename()).toBe('Three-masters-in-three-zones-presentation-svg.zip');
  const pictures = readZip(await readFile(await file.path()));
  expect([...pictures.keys()]).toEqual([
    expect.stringMatching(/^01-.*\.svg$/),
    expect.stringMatching(/^02-.*zone-a.*\.svg$/),
    expect.stringMatching(/^03-.*load-balancer.*\.svg$/),
    expect.stringMatching(/^04-.*zone-a.*zone-b.*\.svg$/),
  ]);
  const second = [...pictures.values()][1]?.text ?? '';
  expect(second).toContain(`>The API stays up</text>`);
  expect(second).toContain(`>${label('presentation:progress', { number: 2, of: 4 })}</text>`);

  const drawn = page.waitForEvent('download');
  await setup.getByRole('button', namedBy('presentation:exportPng')).click();
  const png = await drawn;
  const images = readZip(await readFile(await png.path()));
  expect([...images.keys()].map((name) => name.slice(-4))).toEqual(Array(4).fill('.png'));
  for (const { text } of images.values()) expect(text).toMatch(/^.PNG/);

  await page.keyboard.press('Escape');
  await designer.saved();
  await designer.reload();
  await page.keyboard.press('Shift+P');
  await expect(shown).toHaveCount(4);
  await expect(shown.nth(1)).toContainText(titleOf('suggested:place'));
});

test('shows a saved scenario', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom(starter);
  await page.keyboard.press('Shift+W');
  await canvas.shape('zone', 'zone-b').focus();
  await page.keyboard.press('x');
  await designer.simulation.press('save');
  await page.getByRole('dialog').getByRole('textbox').fill('Power of <b>zone-b</b>');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.keyboard.press('Shift+P');
  const setup = page.getByRole('dialog', namedBy('presentation:title'));
  await setup.getByRole('button', namedBy('presentation:start')).click();
  const show = page.getByTestId(testIds.presentation);
  await expect(show.getByRole('heading', { name: titleOf('intact') })).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(show.locator('header')).toContainText('Power of <b>zone-b</b>: zone-b is lost.');
  await expect(show.getByText(progress(2, 2))).toBeVisible();
});
