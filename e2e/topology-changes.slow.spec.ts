import { layerNames } from '../src/picture/drawn/words.ts';
import { expect, test } from './fixtures.ts';
import { namedBy, partOfLabel, wholeLabel } from './labels.ts';

test('a layer is changed where it is, as one step, and shown before', async ({ designer }) => {
  const { canvas, inspector, verdict } = designer;
  await designer.startFrom('stacked-3-zones');
  const before = await designer.topology();
  const added = canvas.root.locator('div[data-mark=added]');

  await canvas.select(canvas.shape('etcd-cluster', 'etcd-cluster'));
  await inspector.root.getByRole('button', namedBy('app:actions.change-external-etcd')).click();
  await expect(added.first()).toBeVisible();
  expect(await designer.topology()).toEqual(before);
  await inspector.root.getByRole('button', namedBy('inspector:apply')).click();
  await expect(added).toHaveCount(0);
  await expect(canvas.shape('host', 'etcd-3')).toBeVisible();
  await expect(verdict.survives('zone')).toBeVisible();
  await expect(inspector.choice('etcd-cluster.placement')).toHaveText(/External/);

  // The field does the whole change too.
  await inspector.choose('etcd-cluster.placement', { value: 'stacked' });
  await expect(canvas.shape('host', 'etcd-3')).toHaveCount(0);
  await expect(verdict.survives('zone')).toBeVisible();
  await designer.undoButton().click();
  await designer.undoButton().click();
  expect(await designer.topology()).toEqual(before);
  await expect(designer.undoButton()).toBeDisabled();
});

test('the name of a layer selects it, and a command changes it', async ({ designer }) => {
  const { canvas, inspector } = designer;
  await designer.startFrom('single-master');
  await canvas.root
    .getByTitle(wholeLabel('canvas:changeLayer'))
    .filter({ hasText: partOfLabel(layerNames['control-plane']) })
    .click();
  await expect(inspector.section('changes')).toHaveAttribute('aria-expanded', 'true');
  await designer.runCommand('change-more-masters');
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
  await expect(canvas.shapes('load-balancer')).toHaveCount(2);
  await expect(designer.undoButton(/3/)).toBeEnabled();
});
