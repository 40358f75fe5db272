import { expect, test } from '../../support/fixtures.ts';

test('etcd becomes external when its members are dragged out, and stacked when they are back', async ({
  unopened: designer,
}) => {
  const { canvas, verdict } = designer;
  await designer.startFrom('stacked-3-zones');
  const places = [
    ['etcd-1', 'master-1', 'zone-a'],
    ['etcd-2', 'master-2', 'zone-b'],
    ['etcd-3', 'master-3', 'zone-c'],
  ] as const;
  const hosts = canvas.shapes('host');
  const count = await hosts.count();
  const placement = async () => (await designer.topology()).etcdClusters[0]?.placement;

  for (const [member, master, zone] of places) {
    await canvas.dragRole(canvas.shape('etcd', master), await canvas.freeSpotIn('zone', zone));
    await expect(canvas.shape('host', member)).toBeVisible();
  }
  await expect.poll(placement).toBe('external');
  await expect(verdict.survives('zone')).toBeVisible();

  // The last drag and the change of placement are one step.
  await designer.undoButton().click();
  await expect(hosts).toHaveCount(count + 2);
  await expect.poll(placement).toBe('stacked');
  await designer.redoButton().click();
  await expect(hosts).toHaveCount(count + 3);

  for (const [member, master] of places) {
    await canvas.dragRole(
      canvas.shape('host', member),
      await canvas.headOf(canvas.shape('host', master)),
    );
    await expect(canvas.shape('host', member)).toHaveCount(0);
  }
  await expect.poll(placement).toBe('stacked');
  await expect(hosts).toHaveCount(count);
  await expect(verdict.survives('zone')).toBeVisible();
});
