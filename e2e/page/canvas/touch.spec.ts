import type { Locator } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { Fingers, type Point } from '../../support/fingers.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy } from '../../support/labels.ts';
import { placedIn } from '../../support/pages/canvas.ts';
import { linkToTemplate } from '../../support/pages/designer-page.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

/** Where a finger takes hold of a shape: its head. */
async function headOf(shape: Locator): Promise<Point> {
  const box = await shape.boundingBox();
  if (box === null) throw new Error('not drawn');
  return [box.x + box.width / 2, box.y + 6];
}

test('touch pans, zooms, selects, moves and opens the menu', async ({ designer }) => {
  const { page, canvas } = designer;
  const fingers = new Fingers(page);
  await page.getByRole('button', namedBy('canvas:empty.all')).tap();
  await designer.starters.choose('stacked-3-zones');
  await designer.judged();
  const host = canvas.shape('host', 'worker-1');
  const zoomed = await canvas.zoom();

  const before = await headOf(host);
  await fingers.move([before, [before[0] + 10, before[1] + 120]]);
  const panned = await headOf(host);
  expect(panned[1], 'a shape that is not selected is drawn along').toBeCloseTo(before[1] + 120, -1);

  await fingers.move(
    [
      [150, 400],
      [90, 400],
    ],
    [
      [240, 400],
      [300, 400],
    ],
  );
  expect(await canvas.zoom()).toBeGreaterThan(zoomed * 1.5);

  await canvas.press('fit-view');
  await expect.poll(() => canvas.zoom()).toBeLessThan(zoomed * 1.1);
  await page.touchscreen.tap(...(await headOf(host)));
  await expect(designer.inspector.root).toBeVisible();
  // Closes the sheet, and keeps the selection.
  await page.keyboard.press('Escape');
  await expect(designer.inspector.root).toBeHidden();
  const [x, y] = await headOf(host);
  await fingers.move([[x, y], await headOf(canvas.shape('host', 'master-2'))]);
  await expect(host).toHaveAccessibleName(placedIn('zone', 'zone-b'));
  await expect.poll(() => canvas.shows(host)).toBe(true);

  await fingers.pressUntil(await headOf(host), designer.menuItem('rename-selection'));
  await designer.menuItem('rename-selection').tap();
  await expect(canvas.root.getByTestId(testIds.renameField)).toBeFocused();
});

test('a finger drags a card out of the palette, and each tap adds one', async ({ designer }) => {
  const { page, canvas, inspector } = designer;
  await new Fingers(page).move([await headOf(canvas.paletteEntry('load-balancer')), [150, 250]]);
  await expect(canvas.shapes('load-balancer')).toHaveCount(1);
  await canvas.paletteEntry('load-balancer').tap();
  for (const _master of [1, 2, 3]) await canvas.paletteEntry('control-plane').tap();
  await expect(canvas.shapes('host')).toHaveCount(5);
  await expect(inspector.root).toBeHidden();
});

test('the inspector is a sheet that can be dragged and flicked', async ({ designer }) => {
  const { page, canvas, inspector } = designer;
  const fingers = new Fingers(page);
  const sheet = page.getByRole('separator', namedBy('app:regions.resizeSheet'));
  await expect(canvas.root.getByText(label('canvas:empty.title'))).toBeVisible();
  await canvas.paletteEntry('worker').tap();
  await expect(canvas.shapes('host')).toHaveCount(1);

  await canvas.shapes('host').tap();
  await inspector.enter(inspector.text('host.name'), 'edge-1');
  await expect(canvas.shape('host', 'edge-1')).toBeVisible();
  await expect(sheet).toHaveAttribute('aria-valuenow', '55');

  const grip = await headOf(sheet);
  await fingers.move([grip, [grip[0], 120]]);
  await expect(sheet).toHaveAttribute('aria-valuenow', '100');
  await fingers.move([await headOf(sheet), [grip[0], 780]]);
  await expect(sheet).toHaveCount(0);

  // Whatever is in sight can be hit by a finger, and nothing is cut off at the side.
  const small = await page.getByRole('button').evaluateAll((buttons) =>
    buttons.flatMap((button) => {
      const { width, height, right } = button.getBoundingClientRect();
      const hit = width === 0 || (width >= 43 && height >= 43 && right <= innerWidth);
      return hit ? [] : [`${button.getAttribute('aria-label') ?? button.textContent}`];
    }),
  );
  expect(small).toEqual([]);
});

test('a link opens read only, answers taps, and is saved only as a copy', async ({
  unopened: designer,
}) => {
  const { page, canvas, simulation } = designer;
  const dock = page.getByRole('navigation', namedBy('app:dock.label'));
  const { word } = linkToTemplate('stacked-3-zones');
  await page.goto(`./#${word}`);
  await expect(designer.editCopy).toBeVisible();
  await designer.reload();
  await expect(designer.verdict.survives('zone')).toBeVisible();
  await expect(dock.getByRole('button')).toHaveCount(3);

  const host = canvas.shape('host', 'lb-1');
  const place = await host.boundingBox();
  await dock.getByRole('button', namedBy('app:dock.whatIf')).tap();
  await canvas.shape('zone', 'zone-a').tap({ position: { x: 60, y: 12 } });
  await expect(simulation.sentence).toHaveText('zone-a is lost.');
  expect(await host.boundingBox(), 'the design stays in place').toEqual(place);
  await simulation.answer.getByRole('button', namedBy('simulation:done')).tap();

  await dock.getByRole('button', namedBy('app:dock.whatIf')).tap();
  await simulation.strip.getByRole('button', { name: /^One master \d+ s$/ }).tap();
  await expect(simulation.sentence).toHaveText(/^One master is lost/);
  await simulation.answer.getByRole('button', namedBy('simulation:done')).tap();
  await host.tap();
  await expect(simulation.sentence).toHaveText(/^lb-1 is lost/);
  await simulation.answer.getByRole('button', namedBy('simulation:done')).tap();
  const role = (await canvas.shape('control-plane', 'master-1').boundingBox())!;
  await page.touchscreen.tap(role.x + role.width / 2, role.y + role.height / 2);
  await expect(simulation.sentence).toHaveText('master-1 is lost.');
  await simulation.answer.getByRole('button', namedBy('simulation:done')).tap();

  await dock.getByRole('button', namedBy('app:dock.whatIf')).tap();
  await expect(simulation.strip).toContainText(label('simulation:single'));
  const program = page.getByRole('menuitem', { name: 'Fail keepalived on lb-1' });
  await new Fingers(page).pressUntil(await headOf(host), program);
  await program.tap();
  await expect(simulation.sentence).toHaveText('keepalived on lb-1 is lost.');
  await simulation.answer.getByRole('button', namedBy('simulation:done')).tap();

  await page.keyboard.press('Control+a');
  await page.keyboard.press('Delete');
  await expect(host).toBeVisible();
  const other = await page.context().newPage();
  await other.goto('./');
  await expect(other.getByText(label('canvas:empty.title')).last()).toBeVisible();
  await other.close();

  await designer.editCopy.tap();
  await designer.rename('mine');
  expect(new URL(page.url()).hash).toBe('');
  await expect(designer.undoButton()).toBeEnabled();
  await designer.reload();
  await expect(designer.designName).toHaveText('mine');
});
