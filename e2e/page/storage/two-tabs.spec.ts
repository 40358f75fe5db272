import { storageErrorMessage } from '../../../src/page/platform/storage/storage-fault.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { LibraryDriver } from '../../support/pages/library.ts';

const starter = 'single-master';

test('two tabs on one design follow each other', async ({ unopened: designer, context }) => {
  await designer.startFrom(starter, 'shared');
  await designer.saved();
  const other = new DesignerPage(await context.newPage());
  await other.open();
  await expect(other.designName).toHaveText('shared');

  await designer.canvas.rename(designer.canvas.shapes('host').first(), 'from-the-first');
  await expect(other.canvas.shape('host', 'from-the-first')).toBeVisible();
  await expect(other.toasts).toHaveCount(1);
  await expect(other.undoButton()).toBeEnabled();
  await other.rename('from the second');
  await expect(designer.designName).toHaveText('from the second');
  expect(await designer.saveFile()).toEqual(await other.saveFile());

  // Both have one design, and nothing else has come of it.
  const library = new LibraryDriver(other.page);
  await library.open();
  await expect(library.rows).toHaveCount(1);
  await expect(library.row('from the second')).toBeVisible();
  await other.page.keyboard.press('Escape');

  // Each tab goes on with its own design, whatever was drawn last in the other.
  await other.startFrom('stacked-3-zones');
  await other.saved();
  await designer.reload();
  await expect(designer.designName).toHaveText('from the second');
});

for (const choice of ['mine', 'theirs'] as const) {
  test(`two tabs that edited the same design keep both states, choosing ${choice}`, async ({
    unopened: designer,
    context,
  }) => {
    await designer.startFrom(starter, 'shared');
    await designer.saved();
    const page = await context.newPage();
    // A tab that hears nothing, as one that the browser has put to sleep.
    await page.addInitScript(() => {
      Object.defineProperty(BroadcastChannel.prototype, 'addEventListener', { value: () => {} });
    });
    const other = new DesignerPage(page);
    await other.open();
    await expect(other.designName).toHaveText('shared');
    await designer.rename('theirs');
    await designer.saved();
    await other.rename('mine');

    const dialog = page.getByRole('dialog', namedBy('app:parted.title'));
    await expect(dialog).toContainText(partOfLabel('app:parted.text'));
    await expect(dialog.getByRole('button', namedBy('app:parted.mine'))).toBeFocused();
    if (choice === 'mine') await expectAccessible(other, 'two states', '[role=dialog]');
    const library = new LibraryDriver(page);
    const copy = label('app:parted.copyOf', { name: 'mine' });
    if (choice === 'mine') {
      await page.keyboard.press('Enter');
      await expect(other.designName).toHaveText(copy);
      await other.saved();
      await library.open();
      await expect(library.row(copy)).toContainText(partOfLabel('library:openNow'));
      await expect(library.row('theirs')).toBeVisible();
    } else {
      await dialog.getByRole('button', namedBy('app:parted.theirs')).click();
      await expect(other.designName).toHaveText('theirs');
      await library.open();
      await expect(library.rows).toHaveCount(1);
      await library.show('trash');
      await expect(library.row('mine')).toBeVisible();
    }
    await expect(designer.designName).toHaveText('theirs');
  });
}

test('two tabs that could not save keep both edits once there is space', async ({
  unopened: designer,
  context,
}) => {
  await designer.startFrom(starter, 'shared');
  await designer.saved();
  const other = new DesignerPage(await context.newPage());
  await other.open();
  await expect(other.designName).toHaveText('shared');
  const full = partOfLabel(storageErrorMessage(new DOMException('', 'QuotaExceededError')));
  for (const [name, tab] of Object.entries({ first: designer, second: other })) {
    await tab.page.evaluate(() => {
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = () => {
        throw new DOMException('full', 'QuotaExceededError');
      };
      addEventListener('room-again', () => (IDBObjectStore.prototype.put = put));
    });
    await tab.rename(name);
    await expect(tab.toast(full)).toBeVisible();
  }

  await designer.page.evaluate(() => dispatchEvent(new Event('room-again')));
  await expect(designer.toast(full)).toBeHidden({ timeout: 30_000 });
  await other.page.evaluate(() => dispatchEvent(new Event('room-again')));
  await expect(other.page.getByRole('dialog', namedBy('app:parted.title'))).toBeVisible({
    timeout: 30_000,
  });
  await expect(other.toast(full)).toBeHidden();
  await other.page.keyboard.press('Enter');
  await expect(other.designName).toHaveText(label('app:parted.copyOf', { name: 'second' }));
  await expect(designer.designName).toHaveText('first');
});

for (const pace of ['at once', 'slowly']) {
  test(`a tab closed ${pace} during an edit overwrites nothing of the other`, async ({
    unopened: designer,
    context,
  }) => {
    await designer.startFrom(starter, 'shared');
    await designer.saved();
    const page = await context.newPage();
    // Both edit before either edit is written: here, that waits until the tab goes.
    await page.addInitScript(() => {
      const { setTimeout } = window;
      const late = (run: () => void, delay?: number) =>
        setTimeout(run, 'isBusy' in window ? 1e6 : delay);
      Object.assign(window, { setTimeout: late });
      // A tab that is hidden first may still save the copy itself, and then no other tab reports it.
      addEventListener('visibilitychange', (event) => event.stopImmediatePropagation(), true);
    });
    const other = new DesignerPage(page);
    await other.open();
    await expect(other.designName).toHaveText('shared');
    await new LibraryDriver(page).open();
    await page.evaluate(() => Object.assign(window, { isBusy: true }) && undefined);
    await other.rename('of the closed one');
    await designer.rename('of the other');
    await designer.saved();
    // A tab that closes slowly can still use the storage, but nobody sees its messages.
    await (pace === 'slowly'
      ? page.evaluate(() => dispatchEvent(new Event('pagehide')))
      : page.close());
    await expect(designer.toast(/of the (closed one|other)/)).toBeVisible();
    await page.close();

    await expect(designer.designName).toHaveText('of the other');
    await designer.openStored('of the closed one');
    await expect(designer.canvas.shapes('control-plane')).toHaveCount(1);
    await designer.openStored('of the other');
  });
}
