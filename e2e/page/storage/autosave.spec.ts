import { storageErrorMessage } from '../../../src/page/platform/storage/storage-fault.ts';
import { expect, test } from '../../support/fixtures.ts';
import { storedHistory, storeStepsAsV2 } from '../../support/stored-history.ts';
import { label, partOfLabel, wholeLabel } from '../../support/labels.ts';
import { bytesOf, DesignerPage } from '../../support/pages/designer-page.ts';
import { LibraryDriver } from '../../support/pages/library.ts';

test('an edit survives an immediate reload', async ({ unopened: designer }) => {
  const { canvas } = designer;
  await designer.startFrom('single-master');
  // Now and then a browser drops what a page that goes still writes.
  await designer.page.evaluate(() => {
    const drop = (): never => {
      throw new DOMException('gone', 'AbortError');
    };
    const dropAll = () =>
      Object.defineProperty(IDBDatabase.prototype, 'transaction', { value: drop });
    addEventListener('pagehide', dropAll, { capture: true });
  });
  await canvas.rename(canvas.shapes('host').first(), 'kept-host');
  await designer.reload();
  await expect(canvas.shape('host', 'kept-host')).toBeVisible();
});

for (const [title, storeOldSteps] of [
  ['', () => Promise.resolve()],
  [', also with the steps that 0.14 stored', storeStepsAsV2],
] as const)
  test(`undo and redo work after a reload${title}`, async ({ unopened: designer }) => {
    const { canvas } = designer;
    await designer.startFrom('single-master');
    await canvas.rename(canvas.shapes('host').first(), 'first-name');
    await canvas.rename(canvas.shape('host', 'first-name'), 'second-name');
    await designer.undoButton().click();
    await expect.poll(() => designer.page.evaluate(storedHistory)).toMatchObject({ redoSteps: 1 });
    await designer.page.evaluate(storeOldSteps);
    await designer.reload();
    await expect(canvas.shape('host', 'first-name')).toBeVisible();
    await designer.redoButton(/second-name/).click();
    await expect(canvas.shape('host', 'second-name')).toBeVisible();
    await designer.undoButton().click();
    await designer.undoButton().click();
    await expect(canvas.shape('host', 'first-name')).toHaveCount(0);
    await expect(canvas.shapes('host')).toHaveCount(1);
  });

test('after a crash, the last saved state is restored', async ({ unopened: designer, context }) => {
  const { page } = designer;
  await designer.startFrom('single-master');
  await designer.rename('before the crash');
  await designer.saved();
  const before = await designer.topology();

  // The renderer is ended as by a crash: no event tells the page that it goes. A further edit is on
  // its way then, and is there whole or not at all.
  await designer.rename('in the middle');
  const session = await context.newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  void session.send('Page.crash').catch(() => undefined);
  await crashed;
  const again = new DesignerPage(await context.newPage());
  await again.open();
  await expect(again.designName).toHaveText(/^(before the crash|in the middle)$/);
  const after = await again.topology();
  expect(after).toEqual({ ...before, metadata: after.metadata });
  await expect(again.canvas.shapes('control-plane')).toHaveCount(1);
});

test('the previous design is listed as recent', async ({ unopened: designer }) => {
  const { canvas } = designer;
  await designer.startFrom('single-master', 'mine');
  await designer.saved();
  const before = await designer.saveFile();
  await designer.startFrom('stacked-3-zones');
  await expect(designer.toast('previous design')).toBeVisible();
  await designer.saved();

  await designer.openStored('mine');
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
  expect(await designer.saveFile()).toEqual(before);
  await designer.openStored('Three masters in three zones');
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
});

test('an edit is saved even if another design is opened right after it', async ({
  unopened: designer,
}) => {
  await designer.startFrom('single-master');
  await designer.saved();
  await designer.rename('edited and left');
  await designer.press('new-design');
  await expect(designer.designName).toHaveText(label('app:empty'));
  await designer.saved();
  await designer.openStored('edited and left');
  await expect(designer.designName).toHaveText('edited and left');
  // Nobody drew anything in the new one.
  const library = new LibraryDriver(designer.page);
  await library.open();
  await expect(library.rows).toHaveCount(1);
});

test('a damaged design is reported, kept, and does not stop the page from opening', async ({
  unopened: before,
  context,
}) => {
  await before.startFrom('single-master', 'sound');
  await before.saved();
  await before.page.evaluate(
    () =>
      new Promise<void>((resolve, reject) => {
        const opening = indexedDB.open('quorate');
        opening.addEventListener('error', () => reject(new Error('not opened')));
        opening.addEventListener('success', () => {
          const change = opening.result.transaction('designs', 'readwrite');
          const store = change.objectStore('designs');
          store.put({ id: 'half', name: 'half', savedAt: Date.now() + 1000, text: '{"half": ' });
          const all = store.getAll();
          all.addEventListener('success', () => {
            const { text } = all.result.find(({ name }) => name === 'sound');
            // It breaks off in the middle of its components.
            const cut = text.slice(0, text.indexOf('"components":[') + 40);
            store.put({ id: 'cut', name: 'cut', savedAt: 1, text: cut });
          });
          store.put({ id: 'none', savedAt: Date.now() + 2000 });
          store.put({ id: 'odd', name: { a: 1 }, savedAt: 'yesterday', text: 7 });
          change.addEventListener('complete', () => resolve());
        });
      }),
  );
  const page = await context.newPage();
  const designer = new DesignerPage(page);
  await designer.open();
  await expect(designer.toasts).toContainText('click the design’s name');
  await expect(designer.designName).toHaveText('sound');
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(1);

  const library = new LibraryDriver(page);
  await library.open();
  await expect(library.rows).toHaveCount(5);
  await expect(library.row('half')).toContainText(partOfLabel('library:damaged'));
  await library.button('rescueNamed', { name: 'half' }).click();
  await expect(library.note).toHaveText(partOfLabel('library:notRescued', { name: 'half' }));
  await expect(library.row('(no name)').first()).toContainText(partOfLabel('library:damaged'));
  const download = page.waitForEvent('download');
  await library.button('saveText', { name: 'half' }).click();
  expect((await bytesOf(await download)).toString()).toBe('{"half": ');
  await library.button('trashNamed', { name: 'half' }).click();
  await expect(library.rows).toHaveCount(4);
  await library.button('rescueNamed', { name: 'cut' }).click();
  await expect(designer.toast(/\bcut\b/)).toContainText(/\b1\b/);
  await expect(designer.canvas.shapes('host')).toHaveCount(1);
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(0);
});

test('a full storage is reported with advice, and saving resumes once there is space', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startFrom('single-master');
  await designer.saved();
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
    addEventListener('room-again', () => {
      IDBObjectStore.prototype.put = put;
    });
  });
  await designer.rename('no room');
  await expect(designer.saveState).toHaveText(wholeLabel('app:saveState.failed'));
  await expect(
    designer.toast(partOfLabel(storageErrorMessage(new DOMException('', 'QuotaExceededError')))),
  ).toBeVisible();
  const library = new LibraryDriver(page);
  await library.open();
  await library.button('duplicateNamed', { name: 'no room' }).click();
  await expect(library.note).toContainText(
    partOfLabel(storageErrorMessage(new DOMException('', 'QuotaExceededError'))),
  );
  await page.keyboard.press('Escape');

  const asked = page.waitForEvent('dialog').then((dialog) => dialog.dismiss());
  await designer.runCommand('new-design');
  await asked;
  await expect(designer.designName).toHaveText('no room');

  await page.evaluate(() => dispatchEvent(new Event('room-again')));
  await expect(designer.saveState).toHaveText(wholeLabel('app:saveState.saved'), {
    timeout: 30_000,
  });
  await designer.reload();
  await expect(designer.designName).toHaveText('no room');
});

test('a newer version in another tab gets the storage, and this tab says what to do', async ({
  unopened: designer,
}) => {
  await designer.startFrom('single-master');
  await designer.saved();
  const version = await designer.page.evaluate(
    () =>
      new Promise<number>((resolve, reject) => {
        const opening = indexedDB.open('quorate', 2);
        opening.addEventListener('blocked', () => reject(new Error('blocked')));
        opening.addEventListener('success', () => resolve(opening.result.version));
      }),
  );
  expect(version).toBe(2);
  await designer.rename('by the older one');
  await expect(designer.saveState).toHaveText(wholeLabel('app:saveState.failed'));
  await expect(
    designer.toast(partOfLabel(storageErrorMessage(new DOMException('', 'VersionError')))),
  ).toBeVisible();
});
