import type { Page } from '@playwright/test';
import { receivedTexts } from '../../../src/page/app/opening/receive-design.ts';
import { decodeShareLink } from '../../../src/design/share/decode-share-link.ts';
import { encodedDesignInLink } from '../../../src/design/share/design-in-link.ts';
import { LibraryDriver } from '../../support/pages/library.ts';
import { expect, test, withoutFileAccess } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { shiftClock } from '../../support/clock.ts';

function clipboard(page: Page): Promise<string> {
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Copies the link by its key and waits until it is told. */
async function copyLink(designer: DesignerPage): Promise<string> {
  const { page } = designer;
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await page.keyboard.press('Shift+L');
  await expect.poll(() => clipboard(page)).toContain('#quorate1:');
  const link = await clipboard(page);
  await expect(designer.toast('only on this computer')).toBeVisible();
  return link;
}

test('a link opens the same design in another browser, without any server', async ({
  unopened: designer,
  browser,
  baseURL,
}) => {
  await designer.startFrom('stacked-3-zones', '共享 "prod"');
  const before = await designer.topology();
  const link = await copyLink(designer);
  expect(link.startsWith(`${baseURL}#quorate1:`)).toBe(true);

  const context = await browser.newContext();
  await shiftClock(context);
  await context.addInitScript(withoutFileAccess);
  const asked: string[] = [];
  context.on('request', (request) => asked.push(request.url()));
  const other = new DesignerPage(await context.newPage());
  await other.page.goto(link);
  await expect(other.canvas.shapes('control-plane')).toHaveCount(3);
  await expect(other.designName).toHaveText('共享 "prod"');
  expect(await other.topology()).toEqual(before);
  expect(other.page.url()).toBe(baseURL);
  // Chromium tells the fragment of a page's own address with its request; it is not sent.
  const sent = asked.filter((address) => address !== link);
  expect(sent.filter((address) => address.includes('quorate1'))).toEqual([]);

  // The design is that browser's own now: it comes back without the link.
  await other.rename('mine now');
  await other.saved();
  await other.reload();
  await expect(other.designName).toHaveText('mine now');
  await context.close();
});

test('a link does not change the previous design', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  const link = await copyLink(designer);
  await designer.press('new-design');
  await designer.startFrom('single-master');
  await designer.rename('my own work');
  // At once, before the edit was written; the page is not loaded anew.
  await page.evaluate(
    (address) => {
      location.href = address;
    },
    link.replace('#', '#d='),
  );
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
  await expect(designer.toast(partOfLabel(receivedTexts.here))).not.toBeAttached();
  expect(new URL(page.url()).hash).toBe('');
  await designer.openStored('my own work');
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
});

test('opening a link twice gives the same copy, also by paste and import', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  await designer.startFrom('single-master');
  const link = await copyLink(designer);
  await designer.saved();
  await page.goto(link);
  await expect(designer.toast(partOfLabel(receivedTexts.here))).toBeVisible();
  await designer.press('new-design');
  await page.goto(link);
  await expect(designer.designName).toHaveText('One master');

  await test.step('a link pasted on the canvas or imported as text opens its design', async () => {
    await designer.press('new-design');
    await expect(canvas.shapes('control-plane')).toHaveCount(0);
    await canvas.root.click({ position: { x: 700, y: 5 } });
    await page.keyboard.press('Control+v');
    await expect(canvas.shapes('control-plane')).toHaveCount(1);

    const library = new LibraryDriver(page);
    await library.start('new-design');
    await expect(canvas.shapes('control-plane')).toHaveCount(0);
    await library.start('import-text');
    await page.getByRole('textbox', namedBy('import:sourceText')).fill(link);
    await page.getByRole('button', namedBy('import:read')).click();
    await expect(canvas.shapes('control-plane')).toHaveCount(1);
  });
});

test('an unreadable link gives one message and changes nothing', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('single-master');
  const link = await copyLink(designer);
  const refusal = (word: string) => {
    const reading = decodeShareLink(word);
    return designer.toast(reading.ok ? '' : label(reading.message));
  };
  const follow = async (address: string): Promise<void> => {
    await page.goto(address);
    const told = refusal(encodedDesignInLink(address) ?? '');
    await expect(told).toHaveCount(1);
    expect(new URL(page.url()).hash).toBe('');
    await told.getByRole('button', namedBy('app:toasts.dismiss')).click();
    await expect(canvas.shapes('control-plane')).toHaveCount(1);
  };
  const before = await designer.topology();
  await follow(link.slice(0, -30));
  await follow(link.replace('quorate1:', 'quorate7:'));
  await follow(link.replace(/#.*/, '#quorate1:%00<script>'));
  expect(await designer.topology()).toEqual(before);
  // Somebody else's fragment is not ours to judge, nor to take away.
  await page.goto(link.replace(/#.*/, '#about'));
  expect(new URL(page.url()).hash).toBe('#about');
  await expect(refusal('about')).toHaveCount(0);
});

test('a link masks a secret, a very large design gets none, and a link can be copied by hand', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startFrom('single-master');
  const topology = await designer.topology();

  const content = JSON.stringify({
    ...topology,
    metadata: { name: 'leak', description: '-----BEGIN PRIVATE KEY-----\nMIIE' },
  });
  await designer.openFiles({ name: 'leak.topology.json', content });
  await expect(designer.designName).toHaveText('leak');
  await page.evaluate(() => navigator.clipboard.writeText('untouched'));
  await page.keyboard.press('Shift+L');
  await expect(designer.toast('metadata.description')).toBeVisible();
  expect(await clipboard(page)).toContain('#quorate1:');

  // Names that have nothing in common do not compress.
  const words = Array.from({ length: 900 }, (_, at) =>
    Array.from({ length: 20 }, (_, word) =>
      ((Math.imul(at * 20 + word + 1, 2_654_435_761) >>> 0) % 36 ** 6).toString(36),
    ).join(''),
  );
  const large = JSON.stringify({ ...topology, metadata: { name: 'large' }, unknownPart: words });
  await designer.openFiles({ name: 'large.topology.json', content: large });
  await expect(designer.designName).toHaveText('large');
  await page.keyboard.press('Shift+L');
  await expect(designer.toast(/\b\d{5,6} characters.*Save the design/)).toBeVisible();

  await designer.startFrom('single-master');
  await page.evaluate(() => {
    navigator.clipboard.write = () => Promise.reject(new DOMException('no', 'NotAllowedError'));
  });
  await page.keyboard.press('Shift+L');
  const link = page.getByRole('textbox', namedBy('export:byHand.label'));
  await expect(link).toHaveValue(/#quorate1:[\w-]+$/);
  await expect(link).toBeFocused();
  const selected = await link.evaluate((field) => {
    const { selectionStart, selectionEnd, value } = field as HTMLInputElement;
    return [selectionStart, selectionEnd, value.length];
  });
  expect(selected).toEqual([0, selected[2], selected[2]]);
});
