import { kindTitle } from '../src/design/model/kind-names.ts';
import { topology } from '../src/testing/topology-builder.ts';
import { expect, test } from './fixtures.ts';
import { named, part, whole } from './labels.ts';

test('hosts are spread over zones, aligned and locked by keyboard', async ({ designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('seed-stacked');
  // New zones stand free: nothing is selected.
  for (const n of [1, 2, 3]) {
    await page.keyboard.press('Escape');
    await designer.runCommand('add-zone');
    await expect(canvas.shapes('zone')).toHaveCount(n);
  }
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

  await canvas.shape('zone', 'zone-a').focus();
  await page.keyboard.press('Enter');
  await designer.runCommand('toggle-lock');
  const locked = canvas.shape('zone', 'zone-a');
  await expect(locked).toHaveAccessibleName(part('canvas:locked'));
  await expect(locked.getByTitle(whole('canvas:locked'))).toBeVisible();
  // Keys leave it where it is.
  const { layout } = await designer.topology();
  await locked.focus();
  await page.keyboard.press('Shift+ArrowRight');
  expect((await designer.topology()).layout).toEqual(layout);

  // With Control the arrows leave the selection as it is, and Space adds to it.
  await canvas.shape('zone', 'zone-b').focus();
  for (const key of ['Escape', 'Space', 'Control+ArrowRight', 'Space']) {
    await page.keyboard.press(key);
  }
  await expect(canvas.shape('zone', 'zone-c')).toBeFocused();
  await designer.runCommand('align-top');
  await expect(designer.undoButton(/\b2\b/)).toBeVisible();
  const after = (await designer.topology()).layout;
  const [b, c] = ['zone-b', 'zone-c'].map(
    (name) => after[failureDomains.find((each) => each.name === name)?.id ?? ''],
  );
  expect(b?.y).toBe(c?.y);
  await designer.undoButton(/\b2\b/).click();

  // Nor does deleting take away what is locked.
  await locked.focus();
  await page.keyboard.press('Enter');
  await locked.focus();
  await page.keyboard.press('Delete');
  await expect(designer.toast('zone-a')).toBeVisible();
  await expect(locked).toBeVisible();
});

test('focus mode follows the selection', async ({ designer }) => {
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
  await canvas.root.dblclick({ position: { x: 200, y: 120 } });
  const menu = page.getByRole('menu', named('canvas:quickAdd'));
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

test('shapes are arranged by links, and a selection is arranged in rows', async ({ designer }) => {
  const { page, canvas } = designer;
  // Two clusters whose hosts stand by turns.
  const design = topology().controlPlanes(4).loadBalancers(2).build();
  design.links = design.links.filter(
    ({ from, to }) => Number(from.slice(2)) % 2 === Number(to.slice(1)) % 2,
  );
  await designer.openFiles({ name: 'two.topology.json', content: JSON.stringify(design) });
  await expect(canvas.shapes('host')).toHaveCount(6);
  await designer.chooseFromMenu('arrange-by-links');
  await expect(designer.undoButton('app:actions.arrange-by-links')).toBeEnabled();
  const { layout } = await designer.topology();
  const x = (id: string): number => layout[`host-${id}`]?.x ?? NaN;
  const [odd, even] = [['m1', 'm3'].map(x), ['m2', 'm4'].map(x)];
  const y = (id: string): number => layout[`host-${id}`]?.y ?? NaN;
  // Each cluster stands together, beside the other or below it.
  const apart =
    Math.max(...odd) < Math.min(...even) ||
    Math.max(...even) < Math.min(...odd) ||
    y('m1') !== y('m2');
  expect(apart).toBe(true);

  await canvas.select(canvas.shape('host', 'master-1'));
  await page.keyboard.down('Control');
  await canvas.select(canvas.shape('host', 'lb-2'));
  await page.keyboard.up('Control');
  await designer.press('tidy-layout');
  await expect(designer.undoButton('app:actions.tidy-layout')).toBeEnabled();
  expect((await designer.topology()).layout['host-m4']).toEqual(layout['host-m4']);
});
