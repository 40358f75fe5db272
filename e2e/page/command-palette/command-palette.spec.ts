import { reasons } from '../../../src/page/app/actions/action-helpers.ts';
import { rule as sharedDomain } from '../../../src/verdict/diagnostics/rules/lb/shared-domain.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel, startingWith } from '../../support/labels.ts';

test('the command palette runs actions and finds settings by keyboard, in either language', async ({
  designer,
}) => {
  const { page, canvas, inspector } = designer;
  await page.keyboard.press('Control+k');
  const palette = page.getByTestId(testIds.commandPalette);
  const field = palette.getByRole('combobox', namedBy('command-palette:commands.title'));
  await expect(field).toBeFocused();
  await expect(palette.getByRole('group', namedBy('app:actionGroups.edit'))).toBeVisible();
  // What cannot be done says why.
  await field.fill(label('app:actions.undo', { step: '' }).trim());
  const undo = palette.getByRole('option', {
    name: startingWith('app:actions.undo', { step: '' }),
  });
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  await expect(undo).toContainText(partOfLabel(reasons.nothingToUndo));
  await expectAccessible(designer, 'commands', '[role=dialog]');

  await field.fill(label('palette:items.zone.name', {}, 'zh'));
  await expect(
    palette.getByRole('option', { name: startingWith('app:actions.add-zone') }),
  ).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(palette).toBeHidden();
  await expect(canvas.shapes('zone')).toHaveCount(1);

  await page.keyboard.press('Control+k');
  // Used lately comes first, and Enter does it again.
  const recent = palette.getByRole('group', namedBy('command-palette:recent'));
  await expect(recent.getByRole('option')).toHaveText([startingWith('app:actions.add-zone')]);
  await page.keyboard.press('Enter');
  await expect(canvas.shapes('zone')).toHaveCount(2);

  // A dialog that a verb opens has the focus, and gives it back.
  await designer.designName.focus();
  await page.keyboard.press('Control+k');
  await field.fill(label('app:actions.show-shortcuts'));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', namedBy('app:shortcuts.title'))).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(designer.designName).toBeFocused();

  await test.step('a setting is found by its name, and its field has the focus', async () => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type('dns name');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('textbox', { name: 'DNS name of the API' })).toBeFocused();
    // In a section that is closed at first.
    await page.keyboard.press('Control+k');
    await page.keyboard.type('host dns');
    await page.keyboard.press('Enter');
    await expect(inspector.text('network.dnsServers')).toBeFocused();
    await expect(inspector.text('network.dnsServers')).toBeInViewport();
  });
});

test('elements are found by name, address, role and problem', async ({ unopened: designer }) => {
  const { page, canvas, inspector } = designer;
  await designer.startFrom('bad-load-balancers-one-zone');
  const palette = page.getByTestId(testIds.commandPalette);
  // Typing does not wait for the palette to load.
  await page.keyboard.press('Control+k');
  await page.keyboard.type('lb-2');
  await page.keyboard.press('Enter');
  await expect(inspector.title).toHaveText('lb-2');
  // The keyboard goes on from what was found.
  await expect(page.locator('.react-flow__node:focus')).toHaveAttribute('aria-label', /lb-2/);

  await page.keyboard.press('/');
  const field = palette.getByRole('combobox', namedBy('command-palette:find.title'));
  await expect(field).toBeFocused();
  await field.fill('etcd zone-b');
  await expect(palette.getByRole('option').first()).toContainText('zone-b');
  await expectAccessible(designer, 'what was found', '[role=dialog]');
  await field.fill(sharedDomain.title.en);
  await expect(palette.getByRole('option').first()).toBeVisible();
  await field.fill('no such thing at all');
  await expect(palette.getByRole('status')).toContainText('no such thing at all');
  await expectAccessible(designer, 'nothing found', '[role=dialog]');
  await page.keyboard.press('Enter');
  await expect(field).toBeFocused();
  await field.fill('zone-a');
  await palette.getByRole('option').first().click();
  await expect(inspector.title).toHaveText('zone-a');
  await expect(canvas.shape('zone', 'zone-a')).toBeFocused();
});

test('a choice and a rule are found, and open their place', async ({ unopened: designer }) => {
  const { page, rules } = designer;
  await designer.startFrom('stacked-3-zones');
  const go = async (query: string, first: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    const palette = page.getByTestId(testIds.commandPalette);
    await palette.getByRole('combobox').fill(query);
    await expect(palette.getByRole('option').first()).toContainText(first);
    await page.keyboard.press('Enter');
    await expect(palette).toBeHidden();
  };
  const focusIn = (property: string) => page.locator(`[data-property="${property}"] :focus`);
  await go('k3s', 'Installer');
  await expect(focusIn('cluster.installer')).toBeVisible();
  await go('external etcd', 'etcd topology');
  await expect(focusIn('etcd-cluster.placement')).toBeVisible();
  await go('nginx', 'Load balancer software');
  await expect(focusIn('load-balancer.software')).toBeVisible();
  await go('proxy on each node', 'API endpoint');
  await expect(designer.frontChoice('nodeProxy')).toBeVisible();
  await page.keyboard.press('Escape');
  await go(sharedDomain.id, sharedDomain.title.en);
  await expect(rules.title(sharedDomain.title.en)).toBeVisible();
});
