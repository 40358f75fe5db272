import { connectionTexts } from '../../../src/design/commands/wiring/connection-texts.ts';
import { expect, test } from '../../support/fixtures.ts';
import { partOfLabel, wholeLabel } from '../../support/labels.ts';
import { placedIn } from '../../support/pages/canvas.ts';

test('nests locations, hosts and components by mouse', async ({ designer }) => {
  const { canvas } = designer;

  await test.step('nested domains', async () => {
    await canvas.dropFromPalette('region', { x: 300, y: 80 });
    await expect(canvas.shapes('region')).toHaveCount(1);
    await canvas.dropInto('zone', 'region', 'region-1');
    await canvas.dropInto('zone', 'region', 'region-1');
    await expect(canvas.shapes('zone')).toHaveCount(2);
    await canvas.press('fit-view');
    await canvas.dropInto('rack', 'zone', 'zone-a');
    await expect(canvas.shape('rack', 'rack-1')).toHaveAccessibleName(placedIn('zone', 'zone-a'));
  });

  await test.step('a host in the rack, and a component that makes its own host there', async () => {
    await canvas.press('fit-view');
    await canvas.dropInto('host', 'rack', 'rack-1');
    await expect(canvas.shapes('host')).toHaveCount(1);
    await expect(canvas.shapes('host').first()).toHaveAccessibleName(placedIn('rack', 'rack-1'));
    await canvas.press('fit-view');
    await canvas.dropInto('control-plane', 'zone', 'zone-b');
    await expect(canvas.shapes('host')).toHaveCount(2);
    await expect(canvas.shapes('control-plane').first()).toHaveAccessibleName(
      placedIn('zone', 'zone-b'),
    );
  });

  await test.step('stacked: an etcd member dropped on the host of a master', async () => {
    const { hosts, components } = await designer.topology();
    const master = components.find(({ kind }) => kind === 'control-plane');
    const host = hosts.find(({ id }) => id === master?.host);
    await canvas.press('fit-view');
    await canvas.dropOnHost('etcd', host?.name ?? '');
    const after = await designer.topology();
    const member = after.components.find(({ kind }) => kind === 'etcd');
    expect(member?.host).toBe(host?.id);
    expect(after.hosts).toHaveLength(2);
    expect(after.etcdClusters).toEqual([
      expect.objectContaining({
        placement: 'stacked',
        members: [{ component: member?.id, learner: false }],
      }),
    ]);
  });
});

test.describe('on a design of three zones', () => {
  test.beforeEach(async ({ unopened: designer }) => {
    await designer.startFrom('stacked-3-zones');
  });

  test('drags and renames hosts, and undoes each step', async ({ unopened: designer }) => {
    const { canvas, page } = designer;
    await canvas.dragInto(canvas.shape('host', 'lb-2'), 'zone', 'zone-c');
    await expect(canvas.shape('host', 'lb-2')).toHaveAccessibleName(placedIn('zone', 'zone-c'));
    await expect(canvas.shape('load-balancer', 'lb-2')).toHaveAccessibleName(
      placedIn('zone', 'zone-c'),
    );
    await designer.undoButton().click();
    await expect(canvas.shape('host', 'lb-2')).toHaveAccessibleName(placedIn('zone', 'zone-b'));

    await test.step('renames in place, and names the step for undo and redo', async () => {
      await canvas.rename(canvas.shape('host', 'worker-3'), 'gpu-1');
      await expect(canvas.shape('host', 'gpu-1')).toBeVisible();
      // What has the name of its host is named with it.
      await expect(canvas.shape('worker', 'gpu-1')).toBeVisible();
      await canvas.rename(canvas.shape('zone', 'zone-c'), 'Frankfurt 3');
      await expect(canvas.shape('host', 'gpu-1')).toHaveAccessibleName(
        placedIn('zone', 'Frankfurt 3'),
      );

      await canvas.select(canvas.shape('host', 'gpu-1'));
      await page.keyboard.press('Delete');
      await expect(canvas.shape('host', 'gpu-1')).toHaveCount(0);
      await expect(canvas.shape('worker', 'gpu-1')).toHaveCount(0);
      await expect(designer.undoButton(/gpu-1/)).toBeEnabled();

      await page.keyboard.press('Control+z');
      await expect(canvas.shape('worker', 'gpu-1')).toBeVisible();
      await expect(designer.redoButton(/gpu-1/)).toBeEnabled();
      await page.keyboard.press('Control+z');
      await page.keyboard.press('Control+z');
      await expect(canvas.shape('host', 'worker-3')).toHaveAccessibleName(
        placedIn('zone', 'zone-c'),
      );
      await expect(designer.undoButton()).toBeDisabled();
      for (const _step of [1, 2, 3]) await page.keyboard.press('Control+Shift+z');
      await expect(canvas.shape('host', 'gpu-1')).toHaveCount(0);
      await expect(designer.redoButton()).toBeDisabled();
    });
  });

  test('fits and zooms', async ({ unopened: designer }) => {
    const { canvas } = designer;
    const showsAll = async () =>
      (await canvas.shows(canvas.shape('zone', 'zone-a'))) &&
      canvas.shows(canvas.shape('zone', 'zone-c'));
    const fitted = await canvas.zoom();
    await canvas.press('zoom-in');
    await expect.poll(() => canvas.zoom()).toBeGreaterThan(fitted);
    await canvas.press('zoom-in');
    await canvas.press('zoom-in');
    expect(await showsAll()).toBe(false);
    await canvas.press('fit-view');
    await expect.poll(() => canvas.zoom()).toBe(fitted);
    expect(await showsAll()).toBe(true);
    await canvas.press('zoom-out');
    await expect.poll(() => canvas.zoom()).toBeLessThan(fitted);
  });

  test('draws links, and refuses invalid ones', async ({ unopened: designer }) => {
    const { canvas, page } = designer;
    const link = canvas.link('lb-1', 'master-3');
    await expect(link).toHaveCount(1);
    await canvas.select(canvas.shape('load-balancer', 'lb-1'));
    await designer.inspector.open('backends');
    await designer.inspector.checkbox('master-3').uncheck();
    await expect(link).toHaveCount(0);

    await canvas.drawLink(
      canvas.shape('load-balancer', 'lb-1'),
      canvas.shape('control-plane', 'master-3'),
    );
    await expect(link).toHaveCount(1);
    await expect(designer.undoButton(/lb-1/)).toBeEnabled();

    const before = await designer.saveFile();
    await canvas.drawLink(
      canvas.shape('worker', 'worker-1'),
      canvas.shape('control-plane', 'master-3'),
    );
    await expect(designer.toast(partOfLabel(connectionTexts.worker))).toBeVisible();
    await canvas.drawLink(
      canvas.shape('control-plane', 'master-1'),
      canvas.shape('control-plane', 'master-2'),
    );
    await expect(designer.toast(partOfLabel(connectionTexts.masters))).toBeVisible();
    expect(await designer.saveFile()).toEqual(before);

    // The line to a master is shared. With a selected load balancer, it means the link of that one.
    await canvas.select(canvas.shape('load-balancer', 'lb-1'));
    await canvas.selectLink('lb-1', 'master-3');
    await expect(designer.inspector.title).toHaveText(wholeLabel('inspector:link'));
    await page.keyboard.press('Delete');
    await expect(link).toHaveCount(0);
  });
});

test('draws external etcd and a VRRP pair', async ({ designer }) => {
  const { canvas, page, inspector } = designer;
  const beside = { x: 200, y: 30 };
  await canvas.dropFromPalette('load-balancer', beside);
  await canvas.dropFromPalette('load-balancer', beside);
  await canvas.dropFromPalette('control-plane', beside);
  await canvas.dropFromPalette('etcd', beside);
  await expect(canvas.shapes('host')).toHaveCount(4);
  const [vip, master, member] = [
    canvas.shapes('vip'),
    canvas.shapes('control-plane'),
    canvas.shapes('etcd'),
  ];
  const balancers = canvas.shapes('load-balancer');
  const [first, second] = [balancers.nth(0), balancers.nth(1)];
  const wired = await designer.topology();
  const named = (kind: string): string =>
    wired.components.find((each) => each.kind === kind)?.name ?? '';

  // What is wired on its own is taken away, to be drawn by hand.
  await canvas.select(vip);
  await inspector.open('members');
  await inspector.checkbox('lb-1').uncheck();
  await inspector.checkbox('lb-2').uncheck();
  await canvas.select(first);
  await inspector.open('backends');
  await inspector.checkbox(named('control-plane')).uncheck();
  await canvas.selectLink(named('control-plane'), named('etcd'));
  await page.keyboard.press('Delete');
  const bare = await designer.topology();
  expect(bare.endpoints).toEqual([expect.objectContaining({ members: [] })]);
  expect(bare.links).toHaveLength(1);

  await canvas.press('fit-view');
  await canvas.zoom();
  await canvas.drawLink(vip, first);
  await canvas.drawLink(first, second);
  await canvas.drawLink(first, master);
  await canvas.drawLink(master, member);
  const { endpoints, links, etcdClusters, components } = await designer.topology();
  const ids = (kind: string) => components.filter((each) => each.kind === kind).map(({ id }) => id);
  const [master1] = ids('control-plane');
  expect(endpoints).toEqual([expect.objectContaining({ members: ids('load-balancer') })]);
  expect(etcdClusters).toEqual([expect.objectContaining({ placement: 'external' })]);
  expect(links).toHaveLength(3);
  expect(links).toContainEqual({
    id: expect.any(String),
    kind: 'stores-in',
    from: master1,
    to: ids('etcd')[0],
  });
  expect(links).toContainEqual({
    id: expect.any(String),
    kind: 'forwards',
    from: ids('load-balancer')[0],
    to: master1,
    mode: 'active',
  });
});
