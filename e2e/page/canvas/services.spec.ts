import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';

test('adds, renames, edits and deletes services', async ({ unopened: designer, page }) => {
  const { canvas, inspector } = designer;
  const { keyboard } = page;
  const name = async (text: string): Promise<void> => {
    await expect(page.getByTestId(testIds.renameField)).toBeFocused();
    await keyboard.type(text);
    await keyboard.press('Enter');
    await expect(canvas.shape('service', text)).toBeFocused();
  };
  await designer.startFrom('stacked-3-zones');

  await canvas.dropOnHost('service', 'master-1');
  await name('Log shipper');
  const shipper = canvas.shape('service', 'Log shipper');
  await expect(shipper).toHaveAccessibleName(/on host master-1/);
  await canvas.deselect();
  await canvas.select(shipper);
  await expect(inspector.title).toHaveText('Log shipper');
  await canvas.deselect();

  await canvas.paletteEntry('service').press('Enter');
  await name('Harbor');
  const harbor = canvas.shape('service', 'Harbor');
  await expect(harbor).toHaveAccessibleName(/external/);

  await keyboard.press('Enter');
  const usedBy = inspector.root.getByRole('textbox', { name: 'Used by' });
  await expect(usedBy).toHaveValue('nodes 443');
  await expect(usedBy).toHaveAccessibleDescription(/assumed/);
  await inspector.enter(usedBy, 'nodes 5000');
  await expect(usedBy).not.toHaveAccessibleDescription(/assumed/);

  await harbor.press('F2');
  await name('Quay');
  await keyboard.press('Delete');
  await expect(canvas.shapes('service')).toHaveCount(1);
  await keyboard.press('ControlOrMeta+z');
  await expect(usedBy).toHaveValue('nodes 5000');

  await designer.openPanel('mermaid');
  await designer.mermaid.chooseView('context');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the diagram as PNG' }).click();
  expect((await download).suggestedFilename()).toMatch(/-context\.png$/);
});
