import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { AxeBuilder } from '@axe-core/playwright';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { expect } from './fixtures.ts';
import type { DesignerPage } from './pages/designer-page.ts';

/** The script of the axe that `AxeBuilder` comes with. */
const axeScript = readFileSync(
  createRequire(import.meta.resolve('@axe-core/playwright')).resolve('axe-core/axe.min.js'),
  'utf8',
);

const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Rules whose result depends on the colours. */
const colourRules = ['color-contrast', 'link-in-text-block'];

/**
 * Checks the current page with axe, or only the part that has changed.
 * @param coloursOnly if the other rules are checked in another theme
 */
export async function expectAccessible(
  { page }: DesignerPage,
  state: string,
  part?: string,
  coloursOnly = false,
): Promise<void> {
  // Wait for animations: while an element fades in, its colours have less contrast.
  await page.evaluate(() =>
    Promise.all(
      document
        .getAnimations()
        .filter((animation) => animation.effect?.getComputedTiming().endTime !== Infinity)
        .map((animation) => animation.finished.catch(() => undefined)),
    ),
  );
  // A page gets the script once. With its default source, `AxeBuilder` sends it twice for each check.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axeScript);
  // For a part, also check best practices. Legacy mode only affects iframes, which the page does
  // not have. Without it, axe opens another page for each check.
  const axe = new AxeBuilder({ page, axeSource: ';' })
    .setLegacyMode()
    // Leave out the thousands of passed checks.
    .options({ resultTypes: ['violations'] });
  if (coloursOnly) axe.withRules(colourRules);
  else axe.withTags(part === undefined ? tags : [...tags, 'best-practice']);
  // On a narrow page, the chips scroll, and a partly visible one would count as too small.
  if ((page.viewportSize()?.width ?? 0) < 500) axe.exclude(`[data-testid=${testIds.verdict}] ul`);
  const { violations } = await (part === undefined ? axe : axe.include(part)).analyze();
  const found = violations.flatMap(({ id, nodes }) =>
    nodes
      // The size of shapes depends on the zoom. The outline has the same elements in full size.
      .filter(({ html }) => id !== 'target-size' || !html.includes('react-flow__node'))
      // axe expects all text of a card in its accessible name, but only the title is its label.
      .filter(
        ({ html }) => id !== 'label-content-name-mismatch' || !html.includes('react-flow__node'),
      )
      .map((node) => `${id}: ${node.target.join(' ')}: ${node.failureSummary ?? ''}`),
  );
  expect.soft(found, state).toEqual([]);
}

/** Changes the system's colour scheme and waits until the page follows. */
async function changeTheme({ page }: DesignerPage, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
}

/**
 * Like {@link expectAccessible}, in light and dark mode. One page is enough, because `theme.test.ts`
 * checks all colours of both themes.
 */
export async function expectAccessibleInBothThemes(
  designer: DesignerPage,
  state: string,
): Promise<void> {
  for (const theme of ['dark', 'light'] as const) {
    await changeTheme(designer, theme);
    await expectAccessible(designer, `${theme}: ${state}`, undefined, theme === 'dark');
  }
}
