import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';

const choicesName = { name: 'Repair the design or accept the risk' };

test('Export accepts the risk of a single master by keyboard, and undoes that', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startFrom('single-master');
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  const dialog = page.getByRole('dialog');
  const choices = dialog.getByRole('group', choicesName);
  await expect(dialog).toContainText('Do not install these files.');
  await expect(choices.getByRole('button')).toHaveCount(2);
  await expectAccessible(designer, 'the export of a red design');

  await choices.getByRole('button', { name: 'Accept the risk' }).press('Enter');
  await expect(dialog).toContainText('A draft is for review only.');
  await expect(choices.getByRole('button')).toHaveText(['Undo']);

  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(dialog).toContainText('Do not install these files.');
  await page.keyboard.press('Escape');
  expect((await designer.topology()).checks.waivers).toEqual([]);
});

for (const panel of ['files', 'hosts'] as const) {
  test(`the ${panel} panel offers the repair next to the download`, async ({
    unopened: designer,
  }) => {
    const { page } = designer;
    await designer.startFrom('single-master');
    await designer.openPanel(panel);
    const buttons = page.getByRole('group', choicesName).getByRole('button');
    await expect(buttons).toHaveText([/3 masters/, 'Accept the risk']);
    await buttons.first().click();
    await expect(page.getByTestId(testIds.verdictSentence)).not.toHaveAttribute(
      'data-colour',
      'red',
    );
    await expect(buttons).toHaveText(['Undo']);
  });
}
