import type { Page } from '@playwright/test';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';
import { storedHistory } from '../../support/stored-history.ts';

const design = topology()
  .cluster({ kubernetesVersion: '1.37.1' })
  .loadBalancers(2, { software: 'nginx', healthCheck: 'tcp', port: 9443 })
  .controlPlanes(3)
  .externalEtcd(3)
  .workers(2)
  .vip('10.0.0.100', { virtualRouterId: 77 })
  .build();

const word = (designer: DesignerPage, hasText: string) =>
  designer.canvas.decisions.filter({ hasText });
const option = (page: Page, name: string) => page.getByRole('option', { name });

test.beforeEach(async ({ designer }) => {
  await designer.openFiles({ name: 'shop.topology.json', content: JSON.stringify(design) });
  await word(designer, 'External etcd').waitFor();
});

test('each chooser returns to an option after an edit and a reload', async ({ designer, page }) => {
  const first = await designer.topology();
  await word(designer, 'External etcd').click();
  await expect(option(page, 'Stacked')).toHaveAccessibleDescription(
    /Loses requests.* Removes the hosts etcd-1, etcd-2, etcd-3\. You can switch back later\.$/,
  );
  await option(page, 'Stacked').click();
  await expect(designer.toast('Removed the hosts etcd-1, etcd-2, etcd-3.')).toBeVisible();
  await word(designer, 'kubeadm').click();
  await expect(option(page, 'kubeasz')).toHaveAccessibleDescription(/Changes Kubernetes from/);
  await option(page, 'kubeasz').click();
  await word(designer, 'NGINX').click();
  await expect(option(page, 'Appliance')).toHaveAccessibleDescription(/9443 to 6443.*NGINX.*77/);
  await option(page, 'Appliance').click();
  await designer.rename('later');
  await designer.saved();
  // The steps of quick edits are stored a second after the design.
  await expect.poll(() => page.evaluate(storedHistory)).toMatchObject({ name: 'later' });
  await designer.reload();
  await expect(designer.undoButton()).toBeEnabled();

  await word(designer, 'Stacked etcd').click();
  await expect(option(page, 'External')).toHaveAccessibleDescription(/as you left it/);
  await option(page, 'External').click();
  await page.getByTitle('How do clients reach the API?').click();
  await expect(designer.frontChoice('pair')).toContainText('as you left it');
  await designer.frontChoice('pair').click();
  await expect(designer.toast('Returned to this choice as you left it')).toBeVisible();
  await word(designer, 'kubeasz').click();
  await option(page, 'kubeadm').click();
  const { hosts, components, endpoints, cluster, metadata } = await designer.topology();
  expect(metadata.name).toBe('later');
  expect(first).toMatchObject({ hosts, components, endpoints, cluster });
});

test('an option shows first that it makes the verdict red', async ({ designer, page }) => {
  await word(designer, 'On premises').click();
  await expect(option(page, 'AWS')).toHaveAccessibleDescription(/VIP/);
  await expect(option(page, 'On premises')).toHaveAccessibleDescription('');
});

test('the load balancers move onto the masters and off again', async ({ designer, page }) => {
  const first = await designer.topology();
  await word(designer, 'VIP').click();
  await expect(designer.frontChoice('onMasters')).toContainText('NGINX and keepalived on the');
  await designer.frontChoice('onMasters').click();
  await expect(designer.canvas.shape('host', 'lb-1')).toHaveCount(0);
  await page.getByTitle('How do clients reach the API?').click();
  await expect(designer.frontChoice('onMasters')).toContainText('In the design');
  await designer.frontChoice('pair').click();
  expect(await designer.topology()).toEqual(first);
});
