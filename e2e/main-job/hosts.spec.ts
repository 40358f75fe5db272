import { testIds } from '../../src/page/ui/test-ids.ts';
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

  await designer.hostsCell('Network').click();
  await keyboard.type('10.20.0.0/24');
  await expect(designer.hostsCell('Address of master-1')).toHaveValue('10.20.0.21');
  await expectAccessible(designer, 'filling addresses', '[data-panel=hosts]');
  await keyboard.press('Enter');
  await expect(designer.hostsCell('Interface of lb-1')).toBeFocused();
  await keyboard.type('ens192\n');
  await expect(designer.hostsCell('Interface of lb-2')).toHaveValue('ens192');
  await expect(designer.hostsCell('DNS name of the API')).toBeFocused();
  await keyboard.type('k8s.shop.internal\nbackup.shop.internal\n');
  await expect(hosts).toContainText(label('hosts:footer.done'));
  await expect(page.getByTestId(testIds.toFill)).toHaveCount(0);
  await expect(hosts.getByRole('button', namedBy('app:actions.download-bundle'))).toBeFocused();
});
