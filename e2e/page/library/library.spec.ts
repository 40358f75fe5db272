import { strToU8, zipSync } from 'fflate';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import { bytesOf, DesignerPage } from '../../support/pages/designer-page.ts';
import { ChangesDriver } from '../../support/pages/changes.ts';
import { LibraryDriver } from '../../support/pages/library.ts';
import { readZip } from '../../support/zip.ts';
import { shiftClock } from '../../support/clock.ts';

const starter = 'stacked-3-zones';

async function draw(designer: DesignerPage, template: string, name: string): Promise<void> {
  await designer.startFrom(template, name);
  await designer.saved();
}

test('designs are found, renamed, duplicated, deleted, restored and opened', async ({
  designer,
}) => {
  const { page, canvas } = designer;
  const library = new LibraryDriver(page);
  const copy = label('library:copyOf', { name: 'Munich' });
  const secondCopy = label('library:furtherCopyOf', { name: 'Munich', number: 2 });
  await library.open();
  await expect(library.rows).toHaveText([partOfLabel('app:empty')]);
  await expectAccessible(designer, 'no designs', '[role=dialog]');
  await page.keyboard.press('Escape');

  await draw(designer, 'single-master', 'Berlin');
  await draw(designer, starter, 'Hangzhou 杭州');
  await library.open();
  await expect(library.rows).toHaveCount(2);
  await expect(library.row('Hangzhou 杭州')).toContainText(partOfLabel('library:openNow'));
  await expect(library.row('Hangzhou 杭州')).toContainText(
    'Survives the loss of any one host or zone',
  );
  await expect(library.row('Hangzhou 杭州').locator('svg rect').first()).toBeVisible();
  await expect(library.row('Berlin')).toContainText('Fails if');
  await expect(library.root).toContainText(partOfLabel('library:use'));
  await expectAccessible(designer, 'designs', '[role=dialog]');

  await library.search.fill('杭州');
  await expect(library.rows).toHaveCount(1);
  await library.search.fill('nowhere');
  await expect(library.root).toContainText(partOfLabel('library:notFound', { query: 'nowhere' }));
  await library.search.fill('');

  // Renamed by keyboard; Escape gives up the name, not the dialog.
  await library.button('renameNamed', { name: 'Berlin' }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.type('Munich');
  await page.keyboard.press('Escape');
  await expect(library.row('Berlin')).toBeVisible();
  await library.button('renameNamed', { name: 'Berlin' }).click();
  await page.keyboard.type('Munich');
  await page.keyboard.press('Enter');
  await expect(library.row('Munich')).toBeVisible();
  await library.button('renameNamed', { name: 'Hangzhou 杭州' }).click();
  await page.keyboard.type('Hangzhou');
  await page.keyboard.press('Enter');
  await expect(library.row('Hangzhou')).toContainText(partOfLabel('library:openNow'));

  // Two clicks in one task, as a double click on a slow computer, make one copy.
  await library.button('duplicateNamed', { name: 'Munich' }).evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await expect(designer.designName).toHaveText(copy);
  await library.open();
  await expect(library.row(copy)).toHaveCount(1);
  await library.button('duplicateNamed', { name: 'Munich' }).click();
  await expect(designer.designName).toHaveText(secondCopy);
  await library.open();
  await expect(library.row(secondCopy)).toContainText('Fails if');
  await library.button('openNamed', { name: 'Hangzhou' }).click();
  await library.open();

  await library.button('trashNamed', { name: 'Munich' }).click();
  await expect(library.note).toContainText(partOfLabel('library:trashed', { name: 'Munich' }));
  await expect(library.search).toBeFocused();
  await expect(library.row('Munich')).toHaveCount(0);
  await library.button('undo').click();
  await expect(library.row('Munich')).toBeVisible();
  await library.button('trashNamed', { name: copy }).click();
  await library.button('trashNamed', { name: secondCopy }).click();
  await library.show('trash');
  await expect(library.rows).toHaveCount(2);
  await expectAccessible(designer, 'trash', '[role=dialog]');
  await library.button('restoreNamed', { name: copy }).click();
  await expect(library.rows).toHaveCount(1);
  await library.button('emptyTrash').click();
  const confirm = page.getByRole('dialog', namedBy('library:removeTitle', { count: 1 }));
  await confirm.getByRole('button', namedBy('library:cancel')).click();
  await expect(library.rows).toHaveCount(1);
  await library.button('emptyTrash').click();
  await confirm.getByRole('button', namedBy('library:removeIt')).click();
  await expect(library.root).toContainText(partOfLabel('library:noTrash'));

  await library.show('designs');
  await expect(library.rows).toHaveCount(3);
  await library.button('openNamed', { name: 'Munich' }).click();
  await expect(library.root).toBeHidden();
  await expect(designer.designName).toHaveText('Munich');
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
});

test('the open design is deleted with its last edit, and can be restored', async ({
  unopened: designer,
}) => {
  const library = new LibraryDriver(designer.page);
  await draw(designer, 'single-master', 'mine');
  await designer.rename('mine, edited');
  await library.open();
  await library.button('trashNamed', { name: 'mine, edited' }).click();
  await expect(library.rows).toHaveText([partOfLabel('app:empty')]);
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(0);
  await library.show('trash');
  await library.button('restoreNamed', { name: 'mine, edited' }).click();
  await library.show('designs');
  await library.button('openNamed', { name: 'mine, edited' }).click();
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(1);
});

test('all designs are exported to another browser, and overwrite nothing', async ({
  unopened: designer,
  browser,
}) => {
  const { page } = designer;
  const library = new LibraryDriver(page);
  await draw(designer, 'single-master', 'a/b');
  await designer.changes.saveVersion('as agreed');
  await draw(designer, starter, 'second');
  await library.open();
  const download = page.waitForEvent('download');
  await library.button('exportAll').click();
  const file = await download;
  expect(file.suggestedFilename()).toMatch(/^quorate-designs-\d{4}-\d\d-\d\d\.zip$/);
  const zip = await bytesOf(file);
  expect([...readZip(zip).keys()].toSorted()).toEqual([
    'a-b.topology.json',
    'quorate-library.json',
    'second.topology.json',
    'versions/a-b/1.version.json',
  ]);
  await expect(library.note).toContainText(partOfLabel('library:exported', { count: 2 }));

  // The same again is known; a design that was edited since stays, and the old state is a copy.
  await library.importZip('all.zip', zip);
  await expect(library.note).toContainText(partOfLabel('library:known', { count: 2 }));
  await library.button('renameNamed', { name: 'a/b' }).click();
  await page.keyboard.type('renamed');
  await page.keyboard.press('Enter');
  await expect(library.row('renamed')).toBeVisible();
  await library.importZip('all.zip', zip);
  await expect(library.note).toContainText(partOfLabel('library:asCopies', { count: 1 }));
  await library.importZip('all.zip', zip);
  await expect(library.note).toContainText(partOfLabel('library:known', { count: 2 }));
  await expect(library.row('renamed')).toBeVisible();
  await expect(library.row('a/b')).toBeVisible();

  // Opened as any file, it lets one of them be chosen.
  await page.keyboard.press('Escape');
  await designer.dropFiles({ name: 'all.zip', content: zip });
  await designer.imports.expectDesigns(2);
  await page.keyboard.press('Escape');
  await library.open();

  // What cannot be read is told, and the rest comes in.
  const mixed = zipSync({
    'bad.topology.json': strToU8('{"kind": "nonsense"}'),
    'good/topology.json': strToU8(readZip(zip).get('second.topology.json')?.text ?? ''),
  });
  await library.importZip('mixed.zip', Buffer.from(mixed));
  await expect(library.note).toContainText(partOfLabel('library:imported', { count: 1 }));
  await expect(library.note).toContainText('bad.topology.json');
  await library.importZip('none.zip', Buffer.from('no zip'));
  await expect(library.note).toContainText('none.zip');

  const other = await browser.newContext();
  await shiftClock(other);
  const there = await other.newPage();
  await there.goto(page.url());
  const otherLibrary = new LibraryDriver(there);
  await otherLibrary.open();
  await otherLibrary.importZip('all.zip', zip);
  await expect(otherLibrary.note).toContainText(partOfLabel('library:imported', { count: 2 }));
  await otherLibrary.button('openNamed', { name: 'a/b' }).click();
  await expect(new DesignerPage(there).designName).toHaveText('a/b');
  const changes = new ChangesDriver(there);
  await changes.open();
  await expect(changes.state('before')).toContainText('as agreed');
});

test('an unnamed variant gets a title, is compared, and is found on the start page', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  const library = new LibraryDriver(page);
  const name = 'Three masters in three zones';
  const downloadBy = async (button: string) => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: button }).click();
    return download;
  };
  await designer.startFrom(starter);
  await designer.saved();
  await library.open();
  await library.button('duplicateNamed', { name }).click();
  await expect(designer.toast('a copy of')).toBeVisible();
  await canvas.dragInto(canvas.shape('host', 'master-3'), 'zone', 'zone-b');
  await expect(designer.designName).toHaveText('Three masters in two zones');
  await designer.press('export');
  const file = await downloadBy('Download Design file');
  expect(file.suggestedFilename()).toBe('Three-masters-in-two-zones.topology.json');
  expect(JSON.parse(String(await bytesOf(file))).metadata.name).toBe(starter);
  await page.keyboard.press('Escape');

  await library.open();
  await library.button('compareNamed', { name }).click();
  await expect(page.getByRole('row', { name: /^zone-b is lost/ }).getByRole('cell')).toHaveText([
    'API stays up',
    'API goes down',
  ]);
  await expect(page.getByRole('dialog').locator('img')).toHaveCount(2);
  await expectAccessible(designer, 'variants', '[role=dialog]');
  const picture = await bytesOf(await downloadBy(label('library:variants.download')));
  expect(picture.toString('latin1', 1, 4)).toBe('PNG');
  await page.keyboard.press('Escape');

  await designer.press('new-design');
  const recent = page.getByRole('list', namedBy('library:recent')).getByRole('button');
  await expect(recent).toHaveText([/two zones.*Fails if zone-b/, /three zones.*Survives/]);
  await recent.last().click();
  await expect(designer.designName).toHaveText(name);
});
