import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { bytesOf } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';

test('AWS in three named zones is green after eight actions, and its zip has Terraform', async ({
  designer,
}) => {
  const { page, canvas, verdict } = designer;
  const click = (name: string) => () => page.getByRole('button', { name, exact: true }).click();
  const letters = ['a', 'b', 'c'];
  // A drag, a click and a typed value are one action each.
  const actions = [
    ...letters.map(() => () => canvas.dropFromPalette('zone', { x: 1000, y: 60 })),
    click('Add three masters'),
    click('On the masters'),
    () => canvas.rename(canvas.shape('zone', 'zone-a'), 'eu-west-1a'),
    click('Choose…'),
    async () => {
      // The card is amber until the cloud has a name, so it must not say “Recommended”.
      await expect(designer.frontChoice('outside')).toContainText('Common choice');
      await expect(page.locator('[data-owners] button').first()).toHaveAttribute(
        'data-front',
        'aws',
      );
      await designer.frontChoice('aws').click();
    },
  ];
  for (const action of actions) {
    await action();
    await designer.judged();
  }
  expect(actions).toHaveLength(8);
  await expect(canvas.shape('zone', 'eu-west-1c')).toBeVisible();
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or zone');
  await expect(canvas.shape('cloud-lb', 'api')).toContainText('AWS');
  expect((await designer.topology()).cluster.environment).toBe('aws');
  await designer.press('show-files');
  const download = page.waitForEvent('download');
  await click('Download draft')();
  const paths = [...readZip(await bytesOf(await download)).keys()];
  expect(paths).toContainEqual(expect.stringMatching(/cloud\/aws\/main\.tf$/));
});

test('the keyboard previews fronts beside the chooser, and reaches their switches', async ({
  unopened: designer,
}) => {
  const { page, canvas, inspector } = designer;
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await designer.startFrom('stacked-3-zones');
  await canvas.select(canvas.shape('vip', 'api-vip'));
  await inspector.changeFront();
  await expect(designer.frontChoice('pair')).toBeFocused();
  await expect(page.locator('[data-owners] button').first()).toHaveAttribute(
    'data-front',
    'external',
  );
  await press('Tab', 'Tab');
  await expect(canvas.root).toContainText('kube-vip');
  await expect(designer.frontChoice('kubeVip')).toHaveAccessibleName(
    /Removes the hosts lb-1, lb-2/,
  );
  const zone = (await canvas.root
    .locator('.react-flow__node', { hasText: 'zone-c' })
    .last()
    .boundingBox())!;
  expect(zone.x + zone.width).toBeLessThan((await page.getByRole('dialog').boundingBox())!.x);
  await expectAccessible(designer, 'the chooser of the front', '[role=dialog]');

  await press('Escape');
  await expect(canvas.shape('vip', 'api-vip')).toBeVisible();
  await expect(inspector.root.getByRole('button', { name: 'Change…' })).toBeFocused();
  await press('Enter');
  await expect(designer.frontChoice('pair')).toBeFocused();
  await press('Tab', 'Tab', 'Tab', 'Tab', 'Tab', 'Space', 'Tab', 'Enter');
  await expect(canvas.shape('dns', 'api')).toBeVisible();
  expect((await designer.topology()).endpoints).toMatchObject([{ healthChecks: true }]);
});
