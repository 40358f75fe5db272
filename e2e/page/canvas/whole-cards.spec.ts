import type { Locator } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { Fingers, type Point } from '../../support/fingers.ts';
import { expect, test } from '../../support/fixtures.ts';
import { placedIn } from '../../support/pages/canvas.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';

const gripOf = (shape: Locator): Locator => shape.locator('[data-grip]');

/** A point on the page near the top of a shape, after it has come to rest. */
async function pointOn({ canvas }: DesignerPage, shape: Locator): Promise<Point> {
  const { x, y } = await canvas.headOf(shape);
  const origin = (await canvas.root.boundingBox())!;
  return [origin.x + x, origin.y + y];
}

for (const hand of ['mouse', 'finger'] as const) {
  test.describe(`with a ${hand}`, () => {
    if (hand === 'finger') test.use({ hasTouch: true, isMobile: true });

    test('a card moves as a whole, and only a grip moves a role', async ({
      unopened: designer,
    }) => {
      const { page, canvas, inspector } = designer;
      const fingers = new Fingers(page);
      const click = async (shape: Locator): Promise<void> => {
        if (hand === 'mouse') await canvas.select(shape);
        else await page.touchscreen.tap(...(await pointOn(designer, shape)));
      };
      const drag = async (shape: Locator, onto: Locator): Promise<void> => {
        if (hand === 'mouse') await canvas.drag(shape, await canvas.headOf(onto));
        else await fingers.move([await pointOn(designer, shape), await pointOn(designer, onto)]);
      };
      await designer.startFrom('stacked-3-zones');
      const [hosts, card] = [canvas.shapes('host'), canvas.shape('host', 'master-1')];
      const [server, member] = [
        canvas.shape('control-plane', 'master-1'),
        canvas.shape('etcd', 'master-1'),
      ];
      const zone = (name: string) => canvas.shape('zone', name);
      const count = await hosts.count();
      const expectWholeIn = async (name: string): Promise<void> => {
        for (const part of [card, server, member])
          await expect(part).toHaveAccessibleName(placedIn('zone', name));
        await expect(hosts).toHaveCount(count);
      };

      await drag(server, zone('zone-b'));
      await expectWholeIn('zone-b');
      await expect(gripOf(server)).toBeHidden();

      await test.step('a click selects a role, whose bar still moves the card', async () => {
        await click(member);
        await expect(member).toHaveAttribute('aria-selected', 'true');
        await expect(card).toHaveAttribute('aria-selected', 'false');
        await expect(inspector.root).toBeVisible();
        await expect(gripOf(member)).toBeVisible();
        await drag(member, zone('zone-a'));
        await expectWholeIn('zone-a');
      });

      const own = canvas.shape('host', 'etcd-1');
      await test.step('the grip moves the role to a new host', async () => {
        await click(member);
        await drag(gripOf(member), zone('zone-b'));
        await expect(own).toHaveAccessibleName(placedIn('zone', 'zone-b'));
        await expect(hosts).toHaveCount(count + 1);
      });

      await test.step('an etcd host joins a master only by its grip', async () => {
        await drag(own, card);
        await expect(own).toHaveAccessibleName(placedIn('zone', 'zone-a'));
        await expect(hosts).toHaveCount(count + 1);
        await drag(gripOf(own), card);
        await expectWholeIn('zone-a');
      });
    });
  });
}

test('roles in a selection stay on their hosts, and a bar acts for its role', async ({
  unopened: designer,
}) => {
  const { page, canvas, simulation } = designer;
  await designer.startFrom('stacked-3-zones');
  const member = canvas.shape('etcd', 'master-1');
  const count = await canvas.shapes('host').count();
  await canvas.select(canvas.shape('host', 'lb-1'));
  for (const [key, shape] of [
    ['Shift', member],
    ['Control', canvas.shape('host', 'master-2')],
  ] as const) {
    await page.keyboard.down(key);
    await canvas.select(shape);
    await page.keyboard.up(key);
  }
  await expect(member).toHaveAttribute('aria-selected', 'true');
  await expect(gripOf(member)).toBeHidden();

  await canvas.dragInto(canvas.shape('control-plane', 'master-2'), 'zone', 'zone-c');
  for (const name of ['lb-1', 'master-2'])
    await expect(canvas.shape('host', name)).toHaveAccessibleName(placedIn('zone', 'zone-c'));
  await expect(member).toHaveAccessibleName(placedIn('zone', 'zone-a'));
  await expect(canvas.shapes('host')).toHaveCount(count);
  await canvas.deselect();

  await test.step('a bar has its own menu, and renames its host', async () => {
    await expect(canvas.shape('etcd', 'master-1')).toHaveText('etcd');
    await canvas.rename(canvas.shape('etcd', 'master-1'), 'alpha');
    await expect(canvas.shape('host', 'alpha')).toBeFocused();

    await canvas.select(canvas.shape('etcd', 'alpha'));
    await page.keyboard.press('F2');
    await expect(page.getByTestId(testIds.renameField)).toHaveValue('alpha');
    await page.keyboard.press('Escape');
    await expect(canvas.shape('host', 'alpha')).toBeFocused();
    await canvas.select(canvas.shape('etcd', 'alpha'));
    await page.keyboard.type('fra1\n');
    const renamed = canvas.shape('etcd', 'fra1');

    await page.mouse.click(...(await pointOn(designer, renamed)), { button: 'right' });
    await page.getByRole('menuitem', { name: 'What if etcd on fra1 fails?' }).click();
    await expect(renamed).toHaveAccessibleName(/failed/);
    await simulation.select(renamed);
    await expect(renamed).toHaveAttribute('aria-selected', 'true');
    await expect(gripOf(renamed)).toBeHidden();
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a selected card moves by its bar, and a long press opens the menu of the role', async ({
    unopened: designer,
  }) => {
    const { page, canvas, inspector } = designer;
    const fingers = new Fingers(page);
    await designer.startFrom('stacked-3-zones');
    const [card, member] = [canvas.shape('host', 'master-1'), canvas.shape('etcd', 'master-1')];
    await page.touchscreen.tap(...(await pointOn(designer, card)));
    await expect(inspector.root).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(inspector.root).toBeHidden();
    const other = canvas.shape('host', 'master-2');
    await fingers.move([await pointOn(designer, member), await pointOn(designer, other)]);
    for (const part of [card, member])
      await expect(part).toHaveAccessibleName(placedIn('zone', 'zone-b'));

    const whatIf = page.getByRole('menuitem', { name: 'What if etcd on master-1 fails?' });
    await fingers.pressUntil(await pointOn(designer, member), whatIf);
  });
});
