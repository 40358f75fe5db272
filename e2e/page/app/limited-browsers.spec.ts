import type { AddressInfo } from 'node:net';
import { loadErrorTexts } from '../../../src/page/app/loading/report-load-errors.ts';
import { storageErrorMessage } from '../../../src/page/platform/storage/storage-fault.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel, wholeLabel } from '../../support/labels.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { serveBuildBelow } from '../../support/static-server.ts';
import { shiftClock } from '../../support/clock.ts';

// Browsers and settings that lack something: one clear message each, and the rest goes on.

const starter = 'stacked-3-zones';

test('without storage, clipboard and file access the page says so once and works', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const refuse = (): never => {
      throw new DOMException('blocked', 'SecurityError');
    };
    Object.defineProperty(IDBFactory.prototype, 'open', { value: refuse });
    Object.defineProperty(window, 'BroadcastChannel', { value: refuse });
    for (const area of ['localStorage', 'sessionStorage']) {
      Object.defineProperty(window, area, { get: refuse });
    }
    Object.defineProperty(navigator, 'storage', { value: undefined });
    for (const method of ['write', 'writeText']) {
      Object.defineProperty(Clipboard.prototype, method, {
        value: () => Promise.reject(new DOMException('denied', 'NotAllowedError')),
      });
    }
  });
  const designer = new DesignerPage(page);
  await designer.open();
  const fault = storageErrorMessage(new DOMException('', 'SecurityError'));
  await expect(designer.toast(partOfLabel(fault))).toBeVisible();
  await designer.startFrom(starter);
  await expect(designer.verdict.survives('zone')).toBeVisible();
  await expect(designer.saveState).toHaveText(wholeLabel('app:saveState.failed'));
  // No other message follows.
  await expect(designer.toasts.filter({ hasNotText: partOfLabel(fault) })).toHaveCount(0);
  expect((await designer.topology()).hosts).toHaveLength(8);
  await designer.switchTheme();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');

  await page.keyboard.press('Shift+C');
  await expect(designer.toast(partOfLabel('app:actions.show-mermaid'))).toBeVisible();
});

test('the main job works without what the oldest supported browsers lack', async ({ page }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(window, 'ClipboardItem');
    Reflect.deleteProperty(Clipboard.prototype, 'write');
    Reflect.deleteProperty(Element.prototype, 'checkVisibility');
    Reflect.deleteProperty(URL, 'canParse');
  });
  const designer = new DesignerPage(page);

  await designer.startFrom(starter);
  await page.keyboard.press('Shift+C');
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^flowchart/m);
  await designer.toolbar.getByRole('button').first().focus();
  await page.keyboard.press('ArrowRight');
  await expect(designer.toolbar.getByRole('button').nth(1)).toBeFocused();
});

test.describe('in Firefox', () => {
  test.use({ userAgent: 'Mozilla/5.0 (X11; Linux x86_64; rv:115.0) Gecko/20100101 Firefox/115.0' });

  test('the browser asks only after a click whether to keep designs', async ({ page }) => {
    await page.addInitScript(() => {
      StorageManager.prototype.persist = () => {
        document.documentElement.dataset['asked'] = '';
        return Promise.resolve(true);
      };
    });
    const designer = new DesignerPage(page);

    await designer.startFrom(starter);
    await designer.saved();
    await expect(page.locator('html')).not.toHaveAttribute('data-asked');
    await designer.press('show-library');
    await page.getByRole('button', namedBy('library:askToKeep')).click();
    await expect(page.locator('html')).toHaveAttribute('data-asked');
  });
});

test('a browser that is too old shows which ones work', async ({ page }) => {
  const sentence = page.getByText('Safari 16.4');
  await page.route('**/*.js', (route) => route.fulfill({ contentType: 'text/javascript' }));
  await page.goto('./');
  await expect(sentence.first()).toBeHidden();
  // The page contains its first styles.
  await page.route('./', async (route) => {
    const html = await (await route.fetch()).text();
    await route.fulfill({
      contentType: 'text/html',
      body: html.replaceAll('color-mix(', 'no-mix('),
    });
  });
  await page.reload();
  await expect(sentence.first()).toBeVisible();
});

test('copying works if only a click may write to the clipboard, as in Safari', async ({ page }) => {
  await page.addInitScript(() => {
    let pressed = false;
    const press = (): void => {
      pressed = true;
      setTimeout(() => (pressed = false));
    };
    for (const type of ['keydown', 'mousedown', 'mouseup', 'click']) {
      addEventListener(type, press, { capture: true });
    }
    for (const method of ['write', 'writeText'] as const) {
      const own = Clipboard.prototype[method] as (given: unknown) => Promise<void>;
      Clipboard.prototype[method] = function (given: unknown) {
        if (pressed) return own.call(this, given);
        return Promise.reject(new DOMException('no press', 'NotAllowedError'));
      };
    }
  });
  const designer = new DesignerPage(page);

  const clipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await designer.startFrom(starter);
  await page.keyboard.press('Shift+C');
  await expect(designer.toast('Mermaid')).toBeVisible();
  await page.keyboard.press('Shift+L');
  await expect.poll(clipboard).toContain('#quorate1:');
  await designer.openPanel('mermaid');
  await designer.mermaid.chooseView('cluster');
  await designer.mermaid.option('markdown').click();
  expect(await designer.mermaid.copy()).toMatch(/^```mermaid/);
});

test.describe('without fonts and workers', () => {
  test.use({ provoked: /ERR_FAILED/ });

  test('designs can be edited and saved, and the page says that checks are missing', async ({
    page,
  }) => {
    await page.route('**/*.woff2', (route) => route.abort());
    await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
    const designer = new DesignerPage(page);
    await designer.open();
    await designer.press('show-starters');
    await designer.starters.choose(starter);
    await expect(designer.verdict.root).toContainText(/web workers/i);
    await designer.saved();
    await designer.canvas.rename(designer.canvas.shapes('host').first(), 'still-editable');
    await designer.reload();
    await expect(designer.canvas.shape('host', 'still-editable')).toBeVisible();
  });
});

test.describe('without a network for a while', () => {
  test.use({ provoked: /ERR_FAILED|NotLoaded/ });

  test('code that cannot be loaded is reported, and loads on the next try', async ({
    designer,
    page,
  }) => {
    // A link would load the code for links.
    await designer.canvas.root.getByTestId(testIds.template(starter)).click();
    await designer.judged();
    await page.route('**/assets/*', (route) => route.abort());
    const told = designer.toast(partOfLabel(loadErrorTexts.notLoaded));
    const heard = async (): Promise<void> => {
      await told.getByRole('button', namedBy('app:toasts.dismiss')).click();
      await expect(told).toHaveCount(0);
    };
    await page.keyboard.press('?');
    await heard();
    await page.keyboard.press('Shift+P');
    await heard();
    await page.keyboard.press('Shift+L');
    await heard();
    await designer.press('show-files');
    const missing = page.getByRole('alert').filter({ hasText: partOfLabel('app:crash.notLoaded') });
    await expect(missing).toContainText(partOfLabel('app:crash.tryOrReload'));
    await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);

    await page.unroute('**/assets/*');
    await missing.getByRole('button', namedBy('app:crash.retry')).click();
    await expect(designer.files.tree).toBeVisible();
    // With its style sheet, which is asked for but once by itself.
    await expect(designer.files.root).toHaveCSS('display', 'flex');
    await designer.chooseFromMenu('plan-change');
    await designer.changes.close();
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog', namedBy('app:shortcuts.title'))).toBeVisible();
  });
});

test('over plain HTTP, it can edit, copy, store and save', async ({ browser }) => {
  const server = await serveBuildBelow('/');
  const context = await browser.newContext();
  await shiftClock(context);
  const page = await context.newPage();
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  // Any name but localhost: the browser then takes away what it keeps for secure pages.
  await page.goto(`http://plain-http.test:${(server.address() as AddressInfo).port}/`);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  const designer = new DesignerPage(page);
  await designer.startFrom(starter);
  await expect(designer.verdict.survives('zone')).toBeVisible();
  await page.keyboard.press('Shift+C');
  await expect(designer.toast('Mermaid')).toBeVisible();
  await designer.designName.click();
  await page.getByRole('button', namedBy('library:renameNamed')).click();
  for (const key of ['Control+V', 'Enter', 'Escape']) await page.keyboard.press(key);
  await expect(designer.designName).toHaveText(/flowchart/);
  await designer.saved();
  expect((await designer.topology()).hosts).toHaveLength(8);
  await designer.reload();
  await expect(designer.designName).toHaveText(/flowchart/);
  expect(errors).toEqual([]);
  await context.close();
  server.closeAllConnections();
  server.close();
});

test('a browser that may delete designs gives advice from time to time', async ({ page }) => {
  await page.addInitScript(() => {
    StorageManager.prototype.persist = () => Promise.resolve(false);
    // Long ago something was drawn here.
    const key = 'quorate.preferences';
    localStorage[key] = JSON.stringify({ ...JSON.parse(localStorage[key] ?? '{}'), backupDue: 1 });
  });
  const designer = new DesignerPage(page);

  await designer.startFrom(starter);
  const hint = designer.toast(partOfLabel('app:backup.title'));
  await expect(hint).toContainText(partOfLabel('app:backup.text'));
  await expect(hint).not.toContainText('Safari');
  await designer.designName.click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(hint).toBeHidden();
  await page.keyboard.press('Escape');
  const download = page.waitForEvent('download');
  await hint.getByRole('button', namedBy('app:backup.save')).click();
  expect((await download).suggestedFilename()).toBe('Three-masters-in-three-zones.topology.json');
  await designer.rename('edited');
  await designer.saved();
  await expect(hint).toHaveCount(0);
});
