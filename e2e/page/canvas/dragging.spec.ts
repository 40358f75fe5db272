import { templateById } from '../../../src/design/model/templates/registry.ts';
import { withOneRegion } from '../../../src/testing/designs/one-region.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, wholeLabel } from '../../support/labels.ts';

test('a drag from the palette shows card and slot, and its drop opens nothing', async ({
  designer,
}) => {
  const { page, canvas, inspector } = designer;
  const start = canvas.root.getByText(label('canvas:empty.title'));
  const hand = { x: 620, y: 260 };
  await canvas.carryFromPalette('load-balancer', hand);
  await expect(start).toBeHidden();
  await expect(canvas.inHand).toHaveText('lb-1');
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(start).toBeVisible();
  await expect(designer.undoButton()).toBeDisabled();

  await canvas.dropFromPalette('load-balancer', hand);
  const first = canvas.shape('host', 'lb-1');
  const head = await canvas.headOf(first);
  expect(Math.hypot(head.x - hand.x, head.y - hand.y)).toBeLessThan(45);
  await expect(first).toHaveText('lb-1');
  await expect(first.locator('[data-selected]')).toBeVisible();
  await expect(first).toHaveAttribute('aria-selected', 'true');
  await expect(canvas.emptyRows).toHaveCount(2);
  await expect(inspector.root).toBeHidden();

  // The preview includes the VIP that the card adds, and moves no row.
  await canvas.carryFromPalette('load-balancer', { x: 900, y: 600 });
  await expect(canvas.shapes('vip')).toHaveCount(1);
  expect((await canvas.headOf(first)).y).toBeCloseTo(head.y);
  await page.mouse.up();
  await expect(canvas.inHand).toBeHidden();
  await designer.undoButton().click();
  await expect(canvas.shapes('vip')).toHaveCount(0);

  await canvas.select(first);
  await expect(inspector.root).toBeVisible();
});

test('a card stays on free space until it returns to its row or is tidied up', async ({
  unopened: designer,
}) => {
  const { canvas, inspector } = designer;
  await designer.startFrom('stacked');
  const host = canvas.shape('host', 'node3');
  const slot = await canvas.headOf(host);
  const away = { x: slot.x + 260, y: slot.y + 200 };
  await expect(canvas.tidyUp).toBeHidden();
  await canvas.drag(host, away);
  const there = await canvas.headOf(host);
  expect(Math.hypot(there.x - away.x, there.y - away.y)).toBeLessThan(8);
  await expect(inspector.root).toBeHidden();

  await canvas.drag(host, { x: slot.x + 30, y: slot.y + 20 });
  await expect(canvas.tidyUp).toBeHidden();
  await designer.undoButton().click();
  await canvas.tidyUp.click();
  await expect(canvas.tidyUp).toBeHidden();
  expect(await canvas.headOf(host)).toEqual(slot);
});

test('the drawing moves into the room that a wide panel leaves, and back', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked');
  const host = canvas.shape('host', 'node3');
  const before = await canvas.headOf(host);
  await designer.openPanel('mermaid');
  const panel = await designer.panel('mermaid').boundingBox();
  await expect
    .poll(() => host.evaluate((card) => card.getBoundingClientRect().right))
    .toBeLessThan(panel?.x ?? 0);
  await page.keyboard.press('Escape');
  await expect.poll(() => canvas.headOf(host)).toEqual(before);
});

test('zones change places, and never hang crooked', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  const zone = (name: string) => canvas.shape('zone', name);
  const { x, y } = await canvas.headOf(zone('zone-a'));
  await canvas.drag(zone('zone-c'), { x: x - 20, y: y + 12 });
  await expect(designer.undoButton(/zone-c/)).toBeEnabled();
  const [first, second] = [
    await canvas.headOf(zone('zone-c')),
    await canvas.headOf(zone('zone-a')),
  ];
  expect(first.x).toBeLessThan(second.x);
  expect(first.y).toBe(second.y);

  // While the space bar is down, a drag moves the view.
  await page.keyboard.down(' ');
  await canvas.drag(zone('zone-b'), { x: second.x, y: second.y + 60 });
  await page.keyboard.up(' ');
  const moved = await canvas.headOf(zone('zone-a'));
  expect(moved.y).toBeGreaterThan(second.y + 40);
  await designer.undoButton(/zone-c/).click();
  await expect(designer.undoButton()).toBeDisabled();
});

test('several shapes go into another zone together', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  // Escape gives up a drag, and leaves the selection.
  const alone = canvas.shape('host', 'worker-1');
  await canvas.carry(alone, await canvas.freeSpotIn('zone', 'zone-c'));
  await expect(canvas.hint).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(canvas.hint).toBeHidden();
  await page.mouse.up();
  await expect(designer.undoButton()).toBeDisabled();
  await expect(alone).toHaveClass(/selected/);

  await canvas.select(canvas.shape('host', 'lb-1'));
  await page.keyboard.down('Control');
  await canvas.select(canvas.shape('host', 'worker-1'));
  await page.keyboard.up('Control');
  await canvas.carry(canvas.shape('host', 'worker-1'), await canvas.freeSpotIn('zone', 'zone-c'));
  await expect(canvas.hint).toHaveText(
    wholeLabel('canvas:hints.moveManyIn', { count: 2, place: 'zone-c' }),
  );
  await page.mouse.up();
  const { hosts, failureDomains } = await designer.topology();
  const zone = failureDomains.find(({ name }) => name === 'zone-c')?.id;
  const there = hosts.flatMap((host) => (host.failureDomain === zone ? [host.name] : []));
  expect(there).toEqual(expect.arrayContaining(['lb-1', 'worker-1']));
  await designer.undoButton(/\b2\b/).click();

  // With Alt they stay, and copies go there.
  await page.keyboard.down('Alt');
  await canvas.carry(canvas.shape('host', 'worker-1'), await canvas.freeSpotIn('zone', 'zone-c'));
  await expect(canvas.hint).toHaveText(wholeLabel('canvas:hints.copyMany', { count: 2 }));
  await page.mouse.up();
  await page.keyboard.up('Alt');
  await expect(canvas.shapes('host')).toHaveCount(hosts.length + 2);
});

test('a drop on the palette or the top bar moves no host, and one on free space keeps the view', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  const before = await designer.topology();
  await canvas.shape('host', 'worker-1').hover();
  await page.mouse.down();
  const { x, y, width, height } = (await page.locator('[data-palette]').boundingBox())!;
  await page.mouse.move(x + width - 8, y + height / 2, { steps: 8 });
  await page.mouse.up();
  await canvas.shape('host', 'worker-1').hover();
  await page.mouse.down();
  await page.mouse.move(500, 20, { steps: 8 });
  await page.mouse.up();
  expect(await designer.topology()).toEqual(before);

  await test.step('the view stays if a card leaves its zone for free space on the right', async () => {
    const [host, other] = [canvas.shape('host', 'master-3'), canvas.shape('host', 'master-1')];
    const head = await canvas.headOf(other);
    await canvas.drag(host, { x: page.viewportSize()!.width - 220, y: head.y });
    await expect(canvas.tidyUp).toBeVisible();
    expect(await canvas.headOf(other)).toEqual(head);
  });
});

test('a drag from next to a zone selects hosts, and moves no hidden region', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  const design = withOneRegion(templateById('stacked-3-zones')!.build());
  await designer.startWith(design);
  await expect(canvas.shapes('region')).toHaveCount(1);
  const before = await designer.topology();
  await canvas.shape('host', 'worker-1').hover();
  const zone = (await canvas.shape('zone', 'zone-a').boundingBox())!;
  const last = (await canvas.shape('host', 'worker-3').boundingBox())!;
  await page.mouse.move(zone.x - 6, last.y - 4);
  await page.mouse.down();
  await page.mouse.move(last.x + last.width + 4, last.y + last.height + 4, { steps: 8 });
  await page.mouse.up();
  const selected = canvas.root.getByRole('treeitem', { selected: true });
  await expect(selected).toHaveText([/worker-1/, /worker-2/, /worker-3/]);
  expect(await designer.topology()).toEqual(before);
  await page.keyboard.press('Escape');
  await canvas.root.getByText('region-1', { exact: true }).click();
  await expect(selected).toHaveText([/region-1/]);
});
