import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';
import { bytesOf } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';

test('three masters with kube-vip become a zip for k3s in two more actions', async ({
  designer,
}) => {
  const { page, canvas, files, verdict } = designer;
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  for (let count = 0; count < 3; count += 1) {
    await canvas.dropFromPalette('control-plane', { x: 900, y: 120 });
    await designer.judged();
  }
  await click('On the masters');
  await click('Choose…');
  await designer.frontChoice('kubeVip').click();
  await page.locator('[data-action=show-files]').click();

  await files.root.getByRole('combobox', namedBy('files:installer')).click();
  await page.getByRole('option', { name: 'k3s' }).click();

  await expect(files.file('hosts/master-1/etc/rancher/k3s/config.yaml')).toContainText('tls-san:');
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host');
  const download = page.waitForEvent('download');
  await click('Download draft');
  const paths = [...readZip(await bytesOf(await download)).keys()];
  expect(paths.filter((path) => path.includes('/master-1/') || path.endsWith('setup.sh'))).toEqual([
    expect.stringMatching(/config\.yaml$/),
    expect.stringMatching(/first-start\.yaml$/),
    expect.stringMatching(/kube-vip\.yaml$/),
  ]);
});

test('Files and Export name the keys that the files would change in an imported cluster', async ({
  unopened: designer,
}) => {
  const design = topology()
    .cluster({ installer: 'rke2' })
    .stacked(3)
    .loadBalancers(2, { healthCheck: 'tcp' })
    .vip('10.0.0.100')
    .build();
  design.checks = { ...design.checks, running: true, changedKeys: ['profile', 'token', 'server'] };
  await designer.startWith(design);
  const warning = /these keys in your current configs: .*profile/;

  await designer.openPanel('files');
  await expect(designer.files.root.getByText(warning)).toBeVisible();
  await designer.page.getByRole('button', { name: 'Export', exact: true }).click();
  await expect(designer.page.getByRole('dialog').getByText(warning)).toBeVisible();
});
