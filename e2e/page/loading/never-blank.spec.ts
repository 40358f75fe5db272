import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '../../support/fixtures.ts';
import { bytesOf, linkToTemplate } from '../../support/pages/designer-page.ts';
import { DIST } from '../../support/static-server.ts';

/** Replaces text nodes as Chrome's translation does. Some extensions ignore `translate="no"`. */
function translatePage({ ignoresNo }: { ignoresNo: boolean }): void {
  for (const element of document.querySelectorAll<HTMLElement>('#root *')) {
    if (!element.translate && !ignoresNo) continue;
    for (const node of element.childNodes) {
      if (node instanceof Text)
        node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
    }
  }
}

const embedded = `embed.html#${linkToTemplate('stacked').word}`;

test('the browser’s translation leaves the page alone', async ({ designer, page }) => {
  await page.evaluate(translatePage, { ignoresNo: false });
  await designer.canvas.paletteEntry('load-balancer').click();
  await expect(designer.canvas.shapes('load-balancer')).toHaveCount(1);
  await page.goto(embedded);
  await expect(page.getByRole('heading')).toHaveJSProperty('translate', false);
});

test.describe('after an error', () => {
  test.use({ provoked: /removeChild|provoked/ });

  test('the designer can save the design and go on', async ({ designer, page }) => {
    await page.evaluate(translatePage, { ignoresNo: true });
    await designer.canvas.paletteEntry('load-balancer').click();
    const crash = page.getByRole('alert').filter({ hasText: 'Quorate crashed' });
    await expect(crash).toBeVisible();
    const download = page.waitForEvent('download');
    await crash.getByRole('button', { name: 'Save' }).click();
    expect(JSON.parse(new TextDecoder().decode(await bytesOf(await download)))).toMatchObject({
      components: [{ kind: 'load-balancer' }],
    });
    await crash.getByRole('button', { name: 'Try again' }).click();
    await expect(designer.canvas.shapes('load-balancer')).toHaveCount(1);
  });

  test('a part that disappears leaves a message', async ({ unopened: designer, page }) => {
    const body = 'export function VerdictBar() { throw new Error("provoked"); }';
    await page.route('**/assets/verdict-bar-*.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body }),
    );
    await designer.open();
    await expect(designer.toast('crashed')).toBeVisible();
  });

  test('an embedded design leaves a message', async ({ page }) => {
    await page.addInitScript(() => {
      ResizeObserver.prototype.observe = () => {
        throw new Error('provoked');
      };
    });
    await page.goto(embedded);
    await expect(page.getByRole('alert')).toContainText('provoked');
  });
});

test.describe('a page that cannot start', () => {
  test.use({ provoked: /file:|ERR_FAILED/ });

  test('says what to do, from a file and without its scripts', async ({ page }) => {
    const advice = page.getByText('npm start').first();
    for (const file of ['index.html', 'embed.html', '../index.html']) {
      await page.goto(pathToFileURL(path.join(DIST, file)).href);
      await expect(advice).toBeVisible();
    }
    await page.route('**/*.js', (route) => route.abort());
    await page.goto('./');
    await page.evaluate(() => document.getAnimations().forEach((delay) => delay.finish()));
    await expect(advice).toBeVisible();
  });
});
