import type { Page } from '@playwright/test';
import type { Topology } from '../../../src/design/model/topology.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';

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

/** The settings of the cluster, and its elements by name. A returning element has a new id. */
const valuesOf = ({ cluster, hosts, components, endpoints }: Topology) => [
  cluster,
  ...[hosts, components, endpoints].map((list) =>
    Object.fromEntries(list.map((each) => [each.name, { ...each, id: '', host: '', members: [] }])),
  ),
];

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startWith(design);
  await word(designer, 'External etcd').waitFor();
});

test('each chooser returns to an option after an edit and a reload', async ({
  unopened: designer,
  page,
}) => {
  const first = await designer.topology();
  await word(designer, 'External etcd').click();
  await expect(option(page, 'Stacked on')).toHaveAccessibleDescription(
    /Some requests fail.* Removes the hosts etcd-1, etcd-2, etcd-3\. You can switch back later\.$/,
  );
  await option(page, 'Stacked on').click();
  await expect(designer.toast('Removed the hosts etcd-1, etcd-2, etcd-3.')).toBeVisible();
  await word(designer, 'kubeadm').click();
  await expect(option(page, 'kubeasz')).toHaveAccessibleDescription(/Changes Kubernetes from/);
  await option(page, 'kubeasz').click();
  await word(designer, 'NGINX').click();
  await expect(option(page, 'Appliance')).toHaveAccessibleDescription(/9443 to 6443.*NGINX.*77/);
  await option(page, 'Appliance').click();
  await designer.rename('later');
  await designer.saved();
  await designer.reload();
  await expect(designer.undoButton()).toBeEnabled();

  await word(designer, 'Stacked etcd').click();
  await expect(option(page, 'External')).toHaveAccessibleDescription(/Restores your previous/);
  await option(page, 'External').click();
  await page.getByTitle('How do clients reach the API?').click();
  await expect(designer.frontChoice('pair')).toContainText('Restores your previous');
  await designer.frontChoice('pair').click();
  await expect(designer.toast('Restored your previous values for this option')).toBeVisible();
  await word(designer, 'kubeasz').click();
  await option(page, 'kubeadm').click();
  const last = await designer.topology();
  expect(last.metadata.name).toBe('later');
  expect(valuesOf(last)).toEqual(valuesOf(first));
});

test('an option shows first that it makes the verdict red, and another one can be taken back', async ({
  unopened: designer,
  page,
}) => {
  await word(designer, 'On premises').click();
  await expect(option(page, 'AWS')).toHaveAccessibleDescription(/VIP/);
  await expect(option(page, 'On premises')).toHaveAccessibleDescription('');
  await page.keyboard.press('Escape');
  await expect(word(designer, 'On premises')).toBeFocused();

  await test.step('the load balancers move onto the masters and off again', async () => {
    const first = await designer.topology();
    await word(designer, 'VIP').click();
    await expect(designer.frontChoice('onMasters')).toContainText('NGINX and keepalived on the');
    await designer.frontChoice('onMasters').click();
    await expect(designer.canvas.shape('host', 'lb-1')).toHaveCount(0);
    await page.getByTitle('How do clients reach the API?').click();
    await expect(designer.frontChoice('onMasters')).toContainText('Current');
    await designer.frontChoice('pair').click();
    expect(await designer.topology()).toEqual(first);
  });
});

test('a switch is stored as its own undo step, without a pause', async ({
  unopened: designer,
  page,
}) => {
  await word(designer, 'kubeadm').click();
  await option(page, 'kubeasz').waitFor();
  // Every edit now follows the last one at once, and the timer for quick edits never ends.
  await page.evaluate(() => {
    const [now, later] = [performance.now(), window.setTimeout];
    performance.now = () => now;
    Object.assign(window, {
      setTimeout: (run: () => void, wait?: number) => (wait === 1000 ? 0 : later(run, wait)),
    });
  });
  await option(page, 'kubeasz').click();
  await word(designer, 'kubeasz').click();
  await option(page, 'Kubespray').click();
  await designer.rename('later');
  await designer.saved();
  await designer.reload();
  await designer.undoButton().click();
  await expect(word(designer, 'Kubespray')).toBeVisible();
  expect((await designer.topology()).metadata.name).not.toBe('later');
});
