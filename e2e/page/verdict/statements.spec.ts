import { topology } from '../../../src/testing/topology-builder.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';

test('Settings says that a cluster runs, and its switch makes it a planned one', async ({
  unopened: designer,
  page,
}) => {
  const running = topology('shop')
    .cluster({ installer: 'k0s' })
    .stacked(3)
    .with(({ checks }) =>
      Object.assign(checks, { running: true, unknown: [{ fact: 'pod-network' }] }),
    );
  await designer.startWith(running.build());
  await designer.canvas.decisions.filter({ hasText: /^Kubernetes 1\./ }).click();
  await expect(page.getByText('This design is treated as an existing cluster.')).toBeVisible();
  await expect(page.getByText('Assumed, not imported')).toHaveCount(1);
  await page.getByRole('switch', { name: 'This cluster is not installed yet' }).click();
  await expect(page.getByText('This design is treated as a planned cluster.')).toBeVisible();
  expect((await designer.topology()).checks.running).toBe(false);
});

test('Hosts asks about a lone address, until the user says that it is right', async ({
  unopened: designer,
  page,
}) => {
  const mistyped = topology('shop')
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ hosts }) => (hosts[2]!.addresses = ['10.9.0.13']));
  await designer.startWith(mistyped.build());
  await designer.canvas.shape('vip', 'vip').getByText('10.0.0.100:6443').dblclick();
  const question = page.locator('[data-panel=hosts]').getByText('The address 10.9.0.13 of');
  await expect(question).toBeVisible();
  await expectAccessible(designer, 'a lone address', '[data-panel=hosts]');
  await page.getByRole('button', { name: 'Confirm address' }).click();
  await expect(question).toHaveCount(0);
  await expect(designer.hostsCell('Address of master-3')).toBeFocused();
});

test('a missed goal and the command palette lead to the goal', async ({
  unopened: designer,
  page,
}) => {
  const spread = topology('shop').zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
  spread.oneSegment().with(({ checks }) => {
    checks.goal = { hosts: 2, zones: 0, hostToo: false };
  });
  await designer.startWith(spread.build());
  const goal = page.getByRole('combobox', { name: 'Must survive' });
  await designer.verdict.sentence.click();
  await page.getByRole('button', { name: 'Edit goal in Settings' }).click();
  await expect(goal).toBeFocused();
  await designer.openPanel('problems');
  await designer.press('show-commands');
  await page.keyboard.type('goal');
  await page.getByRole('option', { name: /Must survive.*Any two hosts/ }).click();
  await expect(goal).toBeFocused();
});
