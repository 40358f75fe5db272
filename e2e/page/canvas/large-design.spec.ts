import { topology } from '../../../src/testing/topology-builder.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { placedIn } from '../../support/pages/canvas.ts';
import { namedBy, partOfLabel } from '../../support/labels.ts';

/** The zones have 139, 138 and 138 workers. */
const large = topology('large')
  .zones(3)
  .stacked(3)
  .loadBalancers(2)
  .vip('10.0.0.5')
  .workers(415)
  .build();

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startWith(large);
});

test('the workers of a zone are one stack, which is counted, typed and dragged', async ({
  unopened: designer,
}) => {
  const { canvas } = designer;
  await expect(canvas.shapes('host')).toHaveCount(5);
  await expect(canvas.stack(138)).toHaveCount(2);
  expect(await canvas.zoom()).toBeGreaterThan(90);
  await expectAccessible(designer, 'stacks', `[data-testid=${testIds.canvas}]`);

  await canvas.stack(139).getByRole('button', namedBy('canvas:count.oneMore')).click();
  const number = canvas.stack(140).getByRole('textbox');
  await number.fill('40');
  await number.press('Enter');
  await expect(canvas.stack(40)).toHaveAccessibleName(placedIn('zone', 'zone-a'));
  await designer.page.keyboard.press('Control+z');
  await expect(canvas.stack(140)).toBeVisible();
  await designer.page.keyboard.press('Control+Shift+z');
  await canvas.stack(40).getByRole('textbox').fill('many');
  await designer.page.keyboard.press('Enter');
  await expect(designer.page.getByText(partOfLabel('canvas:stack.tooMany')).first()).toBeVisible();

  await canvas.dragInto(canvas.stack(40), 'zone', 'zone-c');
  await expect(canvas.stack(178)).toHaveAccessibleName(placedIn('zone', 'zone-c'));
  expect((await designer.topology()).layout).toEqual({});
  await designer.undoButton().click();
  await expect(canvas.stack(40)).toBeVisible();
});

test('a stack lists its hosts in Hosts, and fails as a whole', async ({ unopened: designer }) => {
  const { page, canvas, simulation } = designer;
  const stack = canvas.stack(139);
  const spot = await canvas.headOf(stack);
  await canvas.select(stack);
  await expect(designer.inspector.root).toBeVisible();
  expect(await canvas.headOf(stack)).toEqual(spot);
  await canvas.root.dblclick({ position: spot });
  await expect(page.locator('[data-cell="name host-w1"]')).toBeInViewport();
  await page.keyboard.press('Escape');

  await simulation.begin();
  await page.keyboard.down('Shift');
  await canvas.select(stack);
  await page.keyboard.up('Shift');
  await expect(stack).toHaveAccessibleName(partOfLabel('canvas:stack.down', { count: 139 }));
  await expect(simulation.headline).toHaveText('The API stays up');
  await stack.press('Enter');
  await expect(stack).not.toHaveAccessibleName(partOfLabel('canvas:stack.down'));
});
