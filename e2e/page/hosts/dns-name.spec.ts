import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';

test('the row of a DNS endpoint has its name, marked while it is missing or an example', async ({
  unopened: designer,
}) => {
  const design = topology('shop').cluster({ endpoint: '' }).stacked(3).dnsName(['m1', 'm2', 'm3']);
  await designer.startWith(design.build());
  await designer.openPanel('hosts');
  const row = designer
    .panel('hosts')
    .getByRole('row')
    .filter({ has: designer.page.getByRole('rowheader', { name: 'api', exact: true }) });
  const cell = row.getByRole('textbox', { name: 'DNS name of the API' });
  await expect(cell).toHaveAttribute('data-mark', 'gap');
  await expect(cell).toHaveAttribute('placeholder', 'DNS name');

  await cell.fill('k8s-api.example.internal');
  await cell.press('ArrowDown');
  await expect(designer.hostsCell('Address of master-1')).toBeFocused();
  await expect(cell).toHaveAttribute('data-mark', 'placeholder');

  await cell.fill('k8s.shop.lan');
  await cell.press('Enter');
  await expect(cell).not.toHaveAttribute('data-mark');
  expect((await designer.topology()).cluster.endpoint).toBe('k8s.shop.lan');
});
