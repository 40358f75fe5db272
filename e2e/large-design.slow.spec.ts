import type { Locator } from '@playwright/test';
import { kindNames } from '../src/design/model/kind-names.ts';
import { topology } from '../src/testing/topology-builder.ts';
import { testIds } from '../src/page/ui/test-ids.ts';
import { expectAccessible } from './expect-accessible.ts';
import { expect, test } from './fixtures.ts';
import { placedIn } from './pages/canvas.ts';
import { namedBy, partOfLabel, startingWith, wholeLabel } from './labels.ts';
import type { DesignerPage } from './pages/designer-page.ts';

/** Three zones of 140 hosts: seen as a whole it is painted, and few shapes have elements. */
const large = topology('large')
  .zones(3)
  .stacked(3)
  .loadBalancers(2)
  .vip('10.0.0.5')
  .workers(415)
  .build();

/** Shows the design as a whole, with the pointer on a host. Returns the shape of the host. */
async function overHost({ page, canvas }: DesignerPage, name: string): Promise<Locator> {
  await page.keyboard.press('/');
  await page.getByRole('combobox', namedBy('command-palette:find.title')).fill(name);
  await page.keyboard.press('Enter');
  const host = canvas.shape('host', name);
  await expect(host).toBeFocused();
  await canvas.zoom();
  await canvas.deselect();
  await host.hover({ position: { x: 30, y: 12 }, force: true });
  // The point under the pointer stays where it is.
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, 800);
  await page.keyboard.up('Control');
  expect(await canvas.zoom()).toBeLessThan(45);
  await expect(host).toBeAttached();
  return host;
}

test.beforeEach(async ({ designer }) => {
  await designer.openFiles({ name: 'large.topology.json', content: JSON.stringify(large) });
  await expect(designer.designName).toHaveValue('large');
  await designer.judged();
});

test('shapes and links of a zoomed-out large design work with the mouse', async ({ designer }) => {
  const { page, canvas, inspector } = designer;
  const balancer = await overHost(designer, 'lb-2');
  const holders = async (): Promise<unknown> =>
    (await designer.topology()).endpoints.map((each) => each.kind === 'vip' && each.members);
  const holder = (await balancer.boundingBox())!;
  // Click beside the middle of the load balancer, where the VIP's link ends.
  await page.mouse.click(holder.x + holder.width / 2 + 3, holder.y - 8);
  await expect(canvas.link('vip', 'lb-2')).toBeAttached();
  await page.keyboard.press('Delete');
  expect(await holders()).toEqual([['lb1']]);

  await canvas.drawLink(canvas.shape('vip', 'vip'), balancer);
  expect(await holders()).toEqual([['lb1', 'lb2']]);

  const host = await overHost(designer, 'worker-200');
  expect(await canvas.shapes('host').count()).toBeLessThan(10);
  const { x, y, height } = (await host.boundingBox())!;
  const [left, top] = [x + 6, y + height / 8];
  await page.mouse.click(left, top);
  await expect(inspector.title).toHaveText('worker-200');

  await page.mouse.down();
  await page.mouse.move(left + 40, top + 30, { steps: 5 });
  await page.mouse.up();
  await expect(designer.undoButton()).toBeEnabled();
  // It drops into its row, and has no place of its own.
  expect((await designer.topology()).layout).toEqual({});

  await page.keyboard.press('F2');
  await page.getByRole('textbox', namedBy('canvas:rename', { name: 'worker-200' })).fill('build-1');
  await page.keyboard.press('Enter');
  await expect(canvas.shape('host', 'build-1')).toBeFocused();

  const frame = (await canvas.root.boundingBox())!;
  await page.keyboard.down('Shift');
  await page.mouse.move(frame.x + 4, frame.y + 4);
  await page.mouse.down();
  await page.mouse.move(frame.x + frame.width - 4, frame.y + frame.height - 4, { steps: 5 });
  await page.mouse.up();
  await page.keyboard.up('Shift');
  await expect(inspector.title).toHaveText(wholeLabel('inspector:several'));
});

test('its shapes work with Tab, in high contrast mode and in simulations', async ({ designer }) => {
  const { page, canvas, simulation } = designer;
  const host = await overHost(designer, 'master-2');
  await host.focus();
  const focused = canvas.root.locator('.react-flow__node:focus');
  await page.keyboard.press('Tab');
  await expect(focused).toHaveAccessibleName(startingWith(kindNames['control-plane']));
  await page.keyboard.press('Tab');
  await expect(focused).toHaveAccessibleName(startingWith(kindNames.etcd));
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Shift+Tab');
  await expect(host).toBeFocused();
  await expect(host).toHaveAttribute('title', placedIn('zone', 'zone-b'));
  await expectAccessible(designer, 'a painted design', `[data-testid=${testIds.canvas}]`);

  const black = [0, 0, 0] as const;
  expect(await canvas.paints(black)).toBe(false);
  await page.emulateMedia({ forcedColors: 'active' });
  await expect.poll(() => canvas.paints(black)).toBe(true);
  expect(await canvas.shapes('host').count()).toBeLessThan(10);

  await simulation.begin();
  const { x, y, height } = (await host.boundingBox())!;
  await page.mouse.click(x + 6, y + height / 8);
  await expect(simulation.answer).toContainText('master-2');
  await expect(host).toHaveAccessibleName(partOfLabel('canvas:simulation.why.failed'));
});
