import { kindTitle } from '../../../src/design/model/wording/kind-names.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test('hosts are spread over zones, and zones are selected by keyboard', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked');
  // New zones stand free: nothing is selected.
  for (const n of [1, 2, 3]) {
    await page.keyboard.press('Escape');
    await designer.runCommand('add-zone');
    await expect(canvas.shapes('zone')).toHaveCount(n);
  }
  await canvas.dragInto(canvas.shape('host', 'node3'), 'zone', 'zone-a');
  await canvas.root.getByRole('treeitem').first().focus();
  await page.keyboard.press('Control+a');
  await designer.runCommand('spread-over-zones');
  await expect(designer.undoButton(/\b3\b/)).toBeEnabled();
  const { hosts, components, failureDomains } = await designer.topology();
  const masters = new Set(
    components.flatMap((each) => (each.kind === 'control-plane' ? [each.host] : [])),
  );
  const zones = hosts.flatMap((host) => (masters.has(host.id) ? [host.failureDomain] : []));
  expect(new Set(zones).size).toBe(3);
  expect(failureDomains).toHaveLength(3);

  // With Control the arrows leave the selection as it is, and Space adds to it.
  await canvas.shape('zone', 'zone-b').focus();
  for (const key of ['Escape', 'Space', 'Control+ArrowRight', 'Space']) {
    await page.keyboard.press(key);
  }
  await expect(canvas.shape('zone', 'zone-c')).toBeFocused();
  await expect(canvas.root.getByRole('treeitem', { selected: true })).toHaveCount(2);
});

test('focus mode follows the selection', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  const worker = canvas.shape('host', 'worker-3');
  const balancer = canvas.shape('host', 'lb-1');
  await balancer.focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Shift+Digit3');
  await expect(worker).toHaveCSS('opacity', '0.28');
  await expect(balancer).toHaveCSS('opacity', '1');
  await expect(canvas.shape('control-plane', 'master-3')).toHaveCSS('opacity', '1');
  await page.keyboard.press('Escape');
  await expect(worker).toHaveCSS('opacity', '1');
  await worker.focus();
  await page.keyboard.press('Enter');
  await expect(balancer).toHaveCSS('opacity', '0.28');
  await designer.press('toggle-focus');
  await expect(balancer).toHaveCSS('opacity', '1');
});

test('the quick add menu opens at the pointer', async ({ designer }) => {
  const { page, canvas } = designer;
  await canvas.arrived();
  await canvas.root.dblclick({ position: { x: 200, y: 120 } });
  const menu = page.getByRole('menu', namedBy('canvas:quickAdd'));
  await canvas.addition('zone').click();
  await expect(canvas.shapes('zone')).toHaveCount(1);
  await expect(canvas.shapes('zone')).toBeFocused();

  // By keyboard, where the pointer is: in the zone.
  await canvas.shapes('zone').hover();
  await page.keyboard.press('a');
  await expect(menu).toBeVisible();
  await page.keyboard.type(kindTitle('control-plane', 'en').slice(0, 3));
  await expect(canvas.addition('control-plane')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
  const { hosts, failureDomains } = await designer.topology();
  expect(hosts[0]?.failureDomain).toBe(failureDomains[0]?.id);
  await page.keyboard.press('a');
  await expect(menu).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(menu).toBeHidden();
});
