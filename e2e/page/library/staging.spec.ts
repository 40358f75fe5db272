import { productionDesign } from '../../../src/testing/designs/production-design.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy } from '../../support/labels.ts';
import { LibraryDriver } from '../../support/pages/library.ts';

test('a copy becomes staging with one rename, and is not ready while it shares addresses', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  const library = new LibraryDriver(page);
  const dialog = page.getByRole('dialog');
  const namesWith = async (word: string): Promise<number> =>
    (await designer.topology()).hosts.filter(({ name }) => name.includes(word)).length;
  await designer.startWith(productionDesign());

  await designer.saved();
  await library.open();
  await library.button('duplicateNamed', { name: 'Production' }).click();
  await expect(designer.toast('a copy of')).toBeVisible();
  await designer.press('export');
  await expect(dialog).toContainText(label('files:state.ready'));
  await page.keyboard.press('Escape');

  await designer.openPanel('hosts');
  const name = designer.hostsCell('Name of prd-master-1');
  await name.fill('stg-master-1');
  await name.press('Enter');
  await page.getByRole('button', { name: 'Replace everywhere' }).click();
  await expect(
    dialog.getByRole('row', { name: /k8s-prd\.shop\.lan.*k8s-stg\.shop\.lan/ }),
  ).toBeVisible();
  await expectAccessible(designer, 'replace', '[role=dialog]');
  await dialog.getByRole('button', { name: /^Replace \d+ values/ }).click();
  expect(await namesWith('prd')).toBe(0);

  const collision = label('files:state.shared', { other: 'Production' });
  await expect(designer.panel('hosts')).toContainText(collision);
  await page.getByRole('button', { name: 'Export' }).click();
  await expect(dialog).toContainText(collision);
  await expect(dialog).toContainText('10.0.0.100');
  await expect(dialog).not.toContainText(label('files:state.ready'));
  await expect(dialog.getByRole('button', namedBy('files:downloadZip'))).toBeEnabled();
  await page.keyboard.press('Escape');

  await designer.press('undo');
  expect(await namesWith('prd')).toBe(4);
});

test('a third design joins the comparison, and leaves it again', async ({ unopened: designer }) => {
  const { page } = designer;
  const library = new LibraryDriver(page);
  for (const template of ['stacked', 'bad-two-zones-2-1', 'stacked-3-zones']) {
    await designer.startFrom(template, `my ${template}`);
    await designer.saved();
  }
  await library.open();
  await library.button('compareNamed', { name: 'my bad-two-zones-2-1' }).click();
  const pictures = page.getByRole('dialog').locator('img');
  await expect(pictures).toHaveCount(2);
  await page.getByRole('combobox', namedBy('library:variants.add')).click();
  await page.getByRole('option', { name: 'my stacked', exact: true }).click();
  await expect(pictures).toHaveCount(3);
  await page
    .getByRole('button', {
      name: label('library:variants.remove', { name: 'my stacked' }),
      exact: true,
    })
    .click();
  await expect(pictures).toHaveCount(2);
});
