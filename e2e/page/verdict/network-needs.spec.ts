import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';

test('a template shows what it needs from the network, and the keyboard corrects it', async ({
  unopened: designer,
}) => {
  const { page, verdict } = designer;
  await designer.startFrom('stacked-3-zones');
  const needs = page.getByTestId(testIds.verdictNeeds);
  await expect(needs).toHaveText(
    'Needs one VLAN across zone-a and zone-b, and independent links between zone-a, zone-b and zone-c',
  );
  await needs.press('Enter');
  await page.getByRole('menuitem', { name: 'zone-c is linked only through zone-a' }).press('Enter');
  await expect(verdict.sentence).toHaveText(/^Fails if zone-a is lost/);
  await expect(needs).toHaveCount(0);

  await designer.undoButton().click();
  await needs.click();
  await page.getByRole('menuitem', { name: 'Traffic between zone-a and zone-b is routed' }).click();
  await expect(verdict.sentence).toHaveText(/^Fails if/);
});
