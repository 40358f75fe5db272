import { testIds } from '../../src/page/ui/test-ids.ts';
import { neutralSketch } from '../../src/testing/designs/sketch.ts';
import { expectAccessible } from '../support/expect-accessible.ts';
import { expect, test } from '../support/fixtures.ts';
import { label, namedBy } from '../support/labels.ts';

test('a template becomes real with a network and the keyboard', async ({ unopened: designer }) => {
  const { page } = designer;
  const { keyboard } = page;
  const hosts = designer.panel('hosts');
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('hosts');
  await expect(page.getByTestId(testIds.toFill)).toContainText('11');
  await expect(hosts.locator('tr[data-open]')).toHaveCount(11);
  await expect(hosts).toContainText(label('hosts:footer.count', { count: 11 }));

  await designer.hostsCell('Host subnet').click();
  await keyboard.type('10.20.0.0/24');
  await expect(designer.hostsCell('Address of master-1')).toHaveValue('10.20.0.21');
  await expectAccessible(designer, 'filling addresses', '[data-panel=hosts]');
  await keyboard.press('Enter');
  await expect(designer.hostsCell('Interface of lb-1')).toBeFocused();
  await keyboard.type('ens192\n');
  await expect(designer.hostsCell('Interface of lb-2')).toHaveValue('ens192');
  await keyboard.press('Enter');
  await expect(designer.hostsCell('DNS name of the API')).toBeFocused();
  await keyboard.type('k8s.shop.internal\nbackup.shop.internal\n');
  await expect(hosts.getByRole('button', namedBy('hosts:keep'))).toBeFocused();
  await keyboard.press('Enter');
  await expect(hosts).toContainText(label('hosts:footer.done'));
  await expect(page.getByTestId(testIds.toFill)).toHaveCount(0);
  await expect(hosts.getByRole('button', namedBy('app:actions.download-bundle'))).toBeFocused();
});

test('names and addresses follow the first ones, and are a draft until they are kept', async ({
  designer,
}) => {
  const { page, canvas } = designer;
  const { keyboard } = page;
  const hosts = designer.panel('hosts');
  const design = neutralSketch('rack', ['rack-1', 'rack-2', 'rack-3']);
  design.cluster.endpoint = 'k8s.shop.lan';
  for (const cluster of design.etcdClusters) cluster.backupTarget = 'backup.shop.lan';
  await designer.openFiles({ name: 'shop.topology.json', content: JSON.stringify(design) });
  await designer.openPanel('hosts');
  await designer.hostsCell('Cluster name').click();
  await keyboard.type('prod\nr11\n');
  await expect(designer.hostsCell('Name of r12')).toBeFocused();
  await designer.hostsCell('Name of master-1').click();
  await keyboard.type('ams-cp01\n');
  await designer.hostsCell('Name of worker-1').click();
  // Types over one suggestion, and keeps the next.
  await keyboard.type('ams-wk01\nams-wk05\n\n10.40.8.21\n');
  await expect(designer.hostsCell('Name of ams-wk06')).toBeVisible();
  await expect(designer.hostsCell('Address of ams-cp02')).toBeFocused();
  await expect(designer.hostsCell('Address of ams-cp03')).toHaveValue('10.40.8.23');
  await expect(canvas.root.locator('[data-placeholder]', { hasText: /^r13$/ })).toBeVisible();
  await expect(canvas.root.locator('[data-placeholder][title="ams-cp03"]')).toBeVisible();
  await expectAccessible(designer, 'suggestions', '[data-panel=hosts]');

  await keyboard.press('ControlOrMeta+z');
  await expect(designer.hostsCell('Address of ams-cp03')).toHaveValue('');
  await keyboard.press('ControlOrMeta+Shift+z');
  await expect(hosts.getByRole('button', namedBy('hosts:footer.draft'))).toBeVisible();
  await keyboard.press('Control+End');
  await keyboard.press('Enter');
  await expect(hosts.getByRole('button', namedBy('hosts:keep'))).toBeFocused();
  await keyboard.press('Enter');
  await expect(hosts.locator('[data-mark=placeholder]')).toHaveCount(0);
  await expect(page.getByTestId(testIds.toFill)).toHaveCount(0);
});
