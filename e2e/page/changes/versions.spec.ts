import { readFile } from 'node:fs/promises';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel } from '../../support/labels.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';

const starter = 'stacked-3-zones';

/** Moves a host and takes a load balancer away. */
async function edit(designer: DesignerPage): Promise<void> {
  const { canvas, inspector, page } = designer;
  await canvas.select(canvas.shape('host', 'lb-1'));
  await inspector.choose('host.failureDomain', { name: 'zone-c' });
  await canvas.select(canvas.shape('host', 'lb-2'));
  await page.keyboard.press('Delete');
  await expect(canvas.shape('host', 'lb-2')).toHaveCount(0);
}

test('a version is saved, compared with later changes, and restored', async ({
  unopened: designer,
}) => {
  const { canvas, changes, page } = designer;
  await designer.startFrom(starter);
  await changes.saveVersion('As agreed', 'Before the review');
  await edit(designer);
  await page.keyboard.press('Shift+S');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectAccessible(designer, 'saving', '[role=dialog]');
  await page.keyboard.press('Escape');
  await changes.open();
  await expect(changes.state('before')).toContainText('As agreed');
  await expect(changes.root).toContainText('Before the review');
  await expect(changes.rows).toHaveCount(2);
  await expect(canvas.shape('host', 'lb-2')).toHaveAccessibleName(
    partOfLabel('canvas:compared.removed'),
  );
  const moved = changes.rows.getByRole('button', { name: 'lb-1' });
  await moved.click();
  await expect(moved).toHaveAttribute('aria-current', 'true');
  // Nothing can be edited on the canvas.
  await page.keyboard.press('Delete');
  await expect(changes.rows).toHaveCount(2);

  await changes.decideAll('undoAll.both');
  await expect(canvas.shape('host', 'lb-2')).toBeVisible();
  await expect(designer.undoButton(/As agreed/)).toBeEnabled();
  await designer.saved();
  await designer.reload();
  await expect(canvas.shape('host', 'lb-2')).toBeVisible();
  await changes.open();
  await expect(changes.state('before')).toContainText('Before restoring');
  await expect(changes.rows).toHaveCount(2);
});

test('two versions are compared, and one is renamed, downloaded, deleted and put back', async ({
  unopened: designer,
}) => {
  const { page, changes } = designer;
  const button = (name: 'download' | 'delete' | 'putBack') =>
    changes.root.getByRole('button', namedBy(`changes:version.${name}`)).first();
  await designer.startFrom(starter);
  await changes.saveVersion('First');
  await edit(designer);
  await changes.saveVersion();
  await changes.open();
  await expect(changes.state('before')).toContainText('First');
  // The newest version follows the open design.
  await changes.state('before').click();
  await page.getByRole('option').nth(1).click();
  await changes.root.getByText(partOfLabel('changes:version.edit')).click();
  const name = changes.root.getByRole('textbox', namedBy('changes:version.name'));
  await name.fill('Less');
  await name.press('Enter');
  await expect(changes.state('before')).toContainText('Less');

  const download = page.waitForEvent('download');
  await button('download').click();
  const file = await download;
  expect(file.suggestedFilename()).toBe('Three-masters-in-three-zones-Less.topology.json');
  expect(JSON.parse(await readFile(await file.path(), 'utf8'))).toMatchObject({ kind: 'Topology' });

  await button('delete').click();
  await expect(name).toBeHidden();
  await button('putBack').click();
  await changes.choose('after', /^Less/);
  await changes.choose('before', /^First/);
  await expect(changes.rows).toHaveCount(2);
});

test('if the storage is full, the version is refused and nothing is lost', async ({
  unopened: designer,
}) => {
  const { page, canvas, changes } = designer;
  await designer.startFrom(starter);
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function full(this: IDBObjectStore, ...args) {
      if (this.name === 'versions') throw new DOMException('full', 'QuotaExceededError');
      return put.apply(this, args);
    };
  });
  await page.keyboard.press('Shift+S');
  await changes.saving.getByRole('textbox', namedBy('changes:version.name')).fill('Too much');
  await changes.saving.getByRole('button', namedBy('changes:version.saveIt')).click();
  await expect(changes.saving.getByRole('alert')).toContainText(
    partOfLabel('changes:version.notKept'),
  );
  await page.keyboard.press('Escape');
  await expect(canvas.shape('host', 'lb-2')).toBeVisible();
});
