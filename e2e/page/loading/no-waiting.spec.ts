import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';

/**
 * Runs in the page. Stops `performance.now` and drops each timer that has a delay, while `<html>` has
 * no `data-timers`. A part that waits for time to pass then never appears, however fast the machine is.
 */
function stopTimers(): void {
  const { setTimeout: realTimeout } = window;
  const runs = (): boolean => document.documentElement.hasAttribute('data-timers');
  performance.now = () => 0;
  Object.assign(window, {
    setTimeout: (callback: () => void, delay = 0, ...values: unknown[]) =>
      delay > 0 && !runs() ? 0 : realTimeout(callback, delay, ...values),
  });
}

test('with stopped timers, the canvas of a first visit appears', async ({ unopened, page }) => {
  await page.addInitScript(stopTimers);
  await unopened.open();
  await expect(unopened.canvas.root.getByTestId(testIds.template('stacked-3-zones'))).toBeVisible();
});

test.describe('with stopped timers and nothing preloaded', () => {
  test.beforeEach(async ({ unopened, page }) => {
    await page.addInitScript(stopTimers);
    // The verdict may wait for a timer.
    await page.addInitScript(() =>
      addEventListener('DOMContentLoaded', () =>
        document.documentElement.setAttribute('data-timers', ''),
      ),
    );
    await unopened.startFrom('stacked-3-zones');
    await unopened.canvas.decisions.first().waitFor();
    await page.evaluate(() => document.documentElement.removeAttribute('data-timers'));
  });

  test('Hosts appears', async ({ unopened: designer }) => {
    await designer.press('show-hosts');
    await expect(designer.hostsCell('Address of master-1')).toBeVisible();
  });

  test('Mermaid’s panel and its editor appear', async ({ unopened: designer, page }) => {
    await designer.press('show-mermaid');
    await expect(page.getByTestId(testIds.codeEditor)).toBeVisible();
  });

  test('“How do clients reach the API?” appears', async ({ unopened: designer, page }) => {
    await designer.canvas.decisions.filter({ hasText: /^API: VIP$/ }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
  });
});

test('the first menu opens with its entries, and a key focuses the first', async ({
  designer,
  page,
}) => {
  await page.locator('[data-action=menu]').press('Enter');
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  await expect(designer.menuItem('show-commands')).toBeVisible();
});
