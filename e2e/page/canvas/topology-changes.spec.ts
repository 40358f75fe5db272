import { layerNames } from '../../../src/picture/words.ts';
import { expect, test } from '../../support/fixtures.ts';
import { partOfLabel, wholeLabel } from '../../support/labels.ts';

test('the inspector changes a whole layer in one step, and names deleted hosts', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, verdict } = designer;
  await designer.startFrom('stacked-3-zones');
  const before = await designer.topology();

  await canvas.select(canvas.shape('etcd-cluster', 'etcd-cluster'));
  await inspector.choose('etcd-cluster.placement', { value: 'external' });
  await expect(canvas.shape('host', 'etcd-3')).toBeVisible();
  await expect(verdict.survives('zone')).toBeVisible();
  await expect(inspector.choice('etcd-cluster.placement')).toHaveText(/External/);

  await inspector.choose('etcd-cluster.placement', { value: 'stacked' });
  await expect(canvas.shape('host', 'etcd-3')).toHaveCount(0);
  await expect(verdict.survives('zone')).toBeVisible();
  const notice = designer.toast('Removed the hosts etcd-1, etcd-2, etcd-3.');
  await notice.getByRole('button', { name: 'Undo' }).click();
  await expect(canvas.shape('host', 'etcd-3')).toBeVisible();
  await designer.undoButton().click();
  expect(await designer.topology()).toEqual(before);
  await expect(designer.undoButton()).toBeDisabled();

  await test.step('the software of one load balancer is that of the row, without a new warning', async () => {
    await canvas.select(canvas.shape('load-balancer', 'lb-1'));
    await inspector.choose('load-balancer.software', { value: 'nginx' });
    const { components } = await designer.topology();
    expect(components.filter(({ kind }) => kind === 'load-balancer')).toMatchObject([
      { software: 'nginx', healthCheck: 'tcp' },
      { software: 'nginx', healthCheck: 'tcp' },
    ]);
  });
});

test('the name of a layer selects it, and a command changes it', async ({ unopened: designer }) => {
  const { canvas, inspector } = designer;
  await designer.startFrom('single-master');
  await canvas.root
    .getByTitle(wholeLabel('canvas:changeLayer'))
    .filter({ hasText: partOfLabel(layerNames['control-plane']) })
    .click();
  await expect(inspector.title).toHaveText('master-1');
  await designer.runCommand('change-more-masters');
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
  await expect(canvas.shapes('load-balancer')).toHaveCount(2);
  await expect(designer.undoButton(/3/)).toBeEnabled();
});
