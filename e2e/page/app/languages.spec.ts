import type { Page } from '@playwright/test';
import { stackedThreeZones } from '../../../src/design/model/templates/stacked-3-zones.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, type LabelKey, untranslatedPhrases } from '../../support/labels.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { inLanguage } from '../../../src/design/model/message.ts';

/** Words of the page, without the file that it shows, and of the names of its controls. */
async function words(page: Page): Promise<string> {
  return page.evaluate(() => {
    const view = document.querySelector<HTMLElement>('[data-panel=files] article');
    const labels = [...document.querySelectorAll('[aria-label], [title], [placeholder]')]
      // The explanations of lines name English sources.
      .filter((element) => view?.contains(element) !== true)
      .flatMap((element) =>
        ['aria-label', 'title', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
      );
    const file = view?.innerText ?? '';
    return [document.body.innerText.replace(file, ''), ...labels].join('\n');
  });
}

/** Waits until nothing is in English. Some texts are made anew after a change of the language. */
async function expectTranslated(page: Page, where: string): Promise<void> {
  const found = async () => (await words(page)).match(english)?.[0];
  await expect.poll(found, `English on ${where}`).toBeUndefined();
}

const english = untranslatedPhrases();

test('Chinese changes all visible text, and is remembered', async ({ designer }) => {
  const { page, canvas, simulation, starters } = designer;
  const inChinese = (key: LabelKey) =>
    page.getByRole('button', { name: label(key, {}, 'zh'), exact: true });
  await designer.startFrom('bad-two-zones-2-1');
  await designer.switchLanguage();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(inChinese('app:menu')).toBeVisible();
  await expect(designer.verdict.sentence).toContainText('zone-a');

  for (const panel of ['problems', 'mermaid', 'files'] as const) {
    await designer.openPanel(panel);
    if (panel === 'mermaid') await expect(designer.mermaid.root).toBeVisible();
    if (panel === 'files') await expect(designer.files.tree).toBeVisible();
    await expectTranslated(page, panel);
  }
  await page.keyboard.press('Shift+W');
  await canvas.shape('zone', 'zone-a').press('x');
  await expect(simulation.answer).toContainText('zone-a');
  await expectTranslated(page, 'simulation');
  await page.keyboard.press('Shift+W');
  await designer.press('show-starters');
  const { title } = stackedThreeZones;
  await expect(
    starters.root.getByRole('heading', { name: inLanguage(title, 'zh'), exact: true }),
  ).toBeVisible();
  expect((await starters.root.innerText()).match(english)?.[0]).toBeUndefined();
  await page.keyboard.press('Escape');

  await designer.reload();
  await expect(inChinese('app:menu')).toBeVisible();
  await designer.switchLanguage();
  await expect(page.getByRole('button', { name: label('app:menu'), exact: true })).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test.describe('a browser that asks for Chinese', () => {
  test.use({ locale: 'zh-CN' });
  test('gets a Chinese page', async ({ page }) => {
    const designer = new DesignerPage(page);
    await designer.open();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.getByText(label('canvas:empty.title', {}, 'zh'))).toBeVisible();
    await expectTranslated(page, 'empty canvas');
    await designer.switchLanguage();
    await designer.reload();
    await expect(page.getByText(label('canvas:empty.title'))).toBeVisible();
  });
});

test('dark mode changes the colours, and is remembered', async ({ designer }) => {
  const { page } = designer;
  const html = page.locator('html');
  const ground = () =>
    page.locator('body').evaluate((body) => getComputedStyle(body).backgroundColor);
  await expect(html).toHaveAttribute('data-theme', 'light');
  const light = await ground();
  await designer.switchTheme();
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await expect.poll(ground).not.toBe(light);
  await designer.reload();
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await designer.switchTheme();
  await expect(html).toHaveAttribute('data-theme', 'light');
});

test.describe('a system that is dark', () => {
  test.use({ colorScheme: 'dark' });
  test('is followed until the user chooses a theme', async ({ designer }) => {
    const { page } = designer;
    const html = page.locator('html');
    await expect(html).toHaveAttribute('data-theme', 'dark');
    await page.emulateMedia({ colorScheme: 'light' });
    await expect(html).toHaveAttribute('data-theme', 'light');
    await designer.switchTheme();
    await page.emulateMedia({ colorScheme: 'light' });
    await expect(html).toHaveAttribute('data-theme', 'dark');
  });
});
