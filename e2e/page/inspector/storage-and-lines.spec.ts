import { twoRoomsAndOffice } from '../../../src/testing/designs/two-rooms.ts';
import { expect, test } from '../../support/fixtures.ts';

test('an array and an uplink are entered in the inspector, and fail with their room', async ({
  unopened: designer,
}) => {
  const { page, canvas, inspector, simulation, verdict } = designer;
  await designer.startWith(twoRoomsAndOffice([1]));
  await expect(verdict.sentence).toContainText('there are independent links');
  await page.getByRole('button', { name: 'Answer…' }).click();
  await page.getByRole('menuitem', { name: 'Independent links' }).click();
  await expect(verdict.sentence).not.toContainText('there are independent links');

  await designer.runCommand('set-storage');
  const field = page.getByLabel('Shared storage', { exact: true });
  await expect(field).toBeFocused();
  await expect(page.locator('datalist option[value=san]')).toHaveCount(1);
  await inspector.enter(field, 'san');
  const captions = page.locator('[data-storage=san]');
  await expect(captions).toHaveCount(2);

  await captions.first().click();
  await inspector.choose('failure-domain.parent', { name: 'a' });
  await expect(verdict.sentence).toHaveText(/^Fails if a is lost/);
  await page.getByRole('switch', { name: 'Stretched storage' }).click();
  await expect(verdict.sentence).toHaveText(/^Survives/);

  await canvas.select(canvas.shape('zone', 'office'));
  await page.getByRole('combobox', { name: 'Links to other zones' }).click();
  await page.getByRole('option', { name: 'Only via b' }).click();
  await expect(canvas.shape('zone', 'office')).toContainText('via b');

  await simulation.begin();
  await captions.first().click();
  await expect(page.locator('[data-storage=san][data-down]')).toHaveCount(2);
});
