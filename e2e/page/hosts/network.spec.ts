import { topology } from '../../../src/testing/topology-builder.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';

test('a finished design moves to another network, and its addresses lead to their cells', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  const { keyboard } = page;
  const design = topology('shop')
    .cluster({ endpoint: 'k8s.shop.lan' })
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100');
  await designer.startWith(design.build());
  const vip = canvas.shape('vip', 'vip');
  await vip.getByText('k8s.shop.lan').dblclick();
  await expect(designer.hostsCell('DNS name of the API')).toBeFocused();
  await vip.getByText('10.0.0.100:6443').dblclick();
  const address = designer.hostsCell('Address of vip');
  await expect(address).toBeFocused();

  const network = designer.hostsCell('Network 10.0.0.0/24');
  await network.fill('10.77.0.0/30');
  await expect(network).toHaveAccessibleDescription(/too small for 6 addresses/);
  await network.fill('10.77.0.0/24');
  await expect(address).toHaveValue('10.77.0.100');
  await expectAccessible(designer, 'moving a network', '[data-panel=hosts]');
  await keyboard.press('Enter');
  await expect(designer.hostsCell('Network 10.77.0.0/24')).toBeFocused();
  await designer.undoButton(/Move 6 addresses/).click();
  await expect(address).toHaveValue('10.0.0.100');

  await network.fill('10.88.0.0/24');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(network).toHaveValue('10.0.0.0/24');
  await network.fill('10.88.0.0/24');
  await address.click();
  await designer.undoButton(/Move 6 addresses/).click();

  await designer.hostsCell('Name of master-1').fill('cp-1');
  await keyboard.press('Enter');
  // The other masters have real addresses, so they keep their names.
  await expect(designer.hostsCell('Name of master-2')).toBeFocused();
});

test('Hosts lists the networks that the host subnets lack, and one action confirms each', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  const design = topology()
    .zones(3)
    .stacked(3)
    .with(({ hosts }) => {
      for (const [at, host] of hosts.entries()) host.addresses = [`10.${at + 1}.0.11`];
    });
  await designer.startWith(design.build());
  await canvas.root.getByText('10.1.0.11').first().dblclick();
  await expect(designer.hostsCell('Address of master-1')).toBeFocused();
  await designer.hostsCell('Network 10.1.0.0/24').fill('10.1.0.0/26');
  await designer.hostsCell('Network 10.2.0.0/24').focus();
  const missing = page.getByText('Confirm each subnet');
  await expect(missing).toContainText('not listed 10.2.0.0/24, 10.3.0.0/24 under host subnets.');
  await page.getByRole('button', { name: 'Confirm 10.2.0.0/24' }).click();
  await expect(designer.hostsCell('Network 10.2.0.0/24')).toBeFocused();
  await designer.hostsCell('Network 10.3.0.0/24').press('Enter');
  await expect(missing).toBeHidden();
  await designer.undoButton(/Confirm 10.3.0.0/).click();
  await expect(missing).toContainText('not listed 10.3.0.0/24 under host subnets.');
});
