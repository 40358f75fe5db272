import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';
import { placedIn } from '../../support/pages/canvas.ts';

const free = { x: 1100, y: 80 };

test('two load balancers and three masters in three racks take 9 actions', async ({
  designer,
  page,
}) => {
  const { canvas, verdict } = designer;
  for (let left = 2; left > 0; left -= 1) await canvas.dropFromPalette('load-balancer', free);
  for (let left = 3; left > 0; left -= 1) await canvas.dropFromPalette('control-plane', free);
  await page.getByRole('button', { name: 'On the masters' }).click();
  await expect(canvas.paletteEntry('rack')).toBeVisible();
  await canvas.dropOnHost('rack', 'master-1');
  await canvas.carryFromPalette('rack', await canvas.headOf(canvas.shape('host', 'master-3')));
  await expect(verdict.root).toContainText('lb-2 and master-3 move to rack-2');
  await page.mouse.up();
  await canvas.dropOnHost('rack', 'master-2');

  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or rack');
  await expect(canvas.shapes('rack')).toHaveCount(3);
  await expect(canvas.shape('host', 'master-2')).toHaveAccessibleName(placedIn('rack', 'rack-3'));
  expect(await canvas.shows(canvas.shape('rack', 'rack-3'))).toBe(true);
  await designer.openPanel('hosts');
  await expect(page.getByRole('columnheader', { name: 'Rack', exact: true })).toBeVisible();
  await page.getByRole('combobox', { name: 'Rack of lb-1' }).selectOption({ label: 'New rack' });
  await expect(canvas.shapes('rack')).toHaveCount(4);
});

test('k3s with kube-vip on three hypervisors takes 10 actions', async ({ designer, page }) => {
  const { canvas, verdict, files } = designer;
  for (let left = 3; left > 0; left -= 1) await canvas.dropFromPalette('hypervisor', free);
  for (const name of ['Add three masters', 'On the masters', 'Choose…'])
    await verdict.root.getByRole('button', { name }).click();
  await designer.frontChoice('kubeVip').click();
  await page.locator('[data-action=show-files]').click();
  await files.root.getByRole('combobox', namedBy('files:installer')).click();
  await page.getByRole('option', { name: 'k3s' }).click();

  await expect(files.file('hosts/master-1/etc/rancher/k3s/config.yaml')).toBeVisible();
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or hypervisor');
  const { hosts, failureDomains } = await designer.topology();
  expect(hosts.map((host) => host.failureDomain)).toEqual(failureDomains.map(({ id }) => id));
});

test('the whole palette fits a small laptop, and works while text is selected', async ({
  designer,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await designer.canvas.showWholePalette();
  for (const kind of ['load-balancer', 'switch'] as const)
    await expect(designer.canvas.paletteEntry(kind)).toBeInViewport({ ratio: 1 });

  await test.step('a drag from the palette works while text is selected', async () => {
    await designer.canvas.arrived();
    await page.evaluate(() => getSelection()?.selectAllChildren(document.body));
    await designer.canvas.dropFromPalette('rack', free);
    await expect(designer.canvas.shapes('rack')).toHaveCount(1);
  });
});
