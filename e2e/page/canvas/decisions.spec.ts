import { expect, test } from '../../support/fixtures.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('each decision changes with two clicks, and no panel opens', async ({
  unopened: designer,
  page,
}) => {
  const word = (hasText: string | RegExp) => designer.canvas.decisions.filter({ hasText });
  await designer.startFrom('stacked-3-zones');
  for (const [from, to] of [
    ['Stacked', 'External'],
    ['kubeadm', 'k3s'],
    ['On premises', 'AWS'],
    ['HAProxy', 'NGINX'],
  ] as const) {
    await word(from).click();
    await page.getByRole('option', { name: to }).click();
    await expect(word(to)).toBeFocused();
  }
  await expect(page.locator('[data-panel]')).toHaveCount(0);
  await expect(designer.canvas.shape('host', 'etcd-1')).toBeVisible();
  expect((await designer.topology()).cluster).toMatchObject({
    installer: 'k3s',
    environment: 'aws',
  });

  await word('VIP').click();
  await expect(designer.frontChoice('outside')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(word('VIP')).toBeFocused();
  await word(/^Kubernetes 1\./).click();
  await expect(designer.view.getByLabel('Kubernetes version')).toBeFocused();
});

test('two clicks make the load balancers appliances, which keep their names and zones', async ({
  unopened: designer,
  page,
}) => {
  await designer.startFrom('stacked-3-zones');
  const before = (await designer.topology()).hosts.filter(({ name }) => name.startsWith('lb-'));
  await designer.canvas.decisions.filter({ hasText: 'HAProxy' }).click();
  await page.getByRole('option', { name: 'Appliance' }).click();
  await expect(designer.canvas.decisions.filter({ hasText: 'HAProxy' })).toHaveCount(0);
  // The word has gone, so the focus is on its neighbour, which names the appliances.
  await expect(page.getByTitle('How do clients reach the API?')).toBeFocused();
  const devices = before.map(({ name, failureDomain }) => ({ name, failureDomain }));
  expect(devices).toHaveLength(2);
  expect((await designer.topology()).endpoints).toMatchObject([{ kind: 'external-lb', devices }]);
  // `designer.topology` downloads the design, and the page announces each download.
  await expect(page.locator('[aria-live]', { hasText: /Downloading .+\./ })).toBeAttached();
});

test('the focus returns to the word after a choice in its dialog', async ({
  unopened: designer,
}) => {
  await designer.startFrom('stacked-3-zones');
  await designer.canvas.decisions.filter({ hasText: 'VIP' }).click();
  await designer.frontChoice('kubeVip').click();
  await designer.judged();
  await expect(designer.canvas.decisions.filter({ hasText: 'kube-vip' })).toBeFocused();
});

test('the view returns after a preview, and the name of a zone continues', async ({
  unopened: designer,
  page,
}) => {
  const { canvas, verdict } = designer;
  await designer.startFrom('bad-two-zones-2-1');
  const zone = canvas.shape('zone', 'zone-a');
  await canvas.press('zoom-in');
  const zoom = `${await canvas.zoom()}%`;
  await verdict.root.getByRole('button', { name: /to a new zone/ }).hover();
  await expect(canvas.controls).not.toHaveText(zoom);
  await page.mouse.move(1200, 600);
  await expect(canvas.controls).toHaveText(zoom);

  await canvas.press('fit-view');
  await canvas.zoom();
  await canvas.rename(zone, 'eu-central-1a');
  await expect(canvas.shape('zone', 'eu-central-1b')).toBeVisible();
});
