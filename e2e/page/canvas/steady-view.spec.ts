import { testIds } from '../../../src/page/ui/test-ids.ts';
import { neutralSketch } from '../../../src/testing/designs/sketch.ts';
import { expect, test } from '../../support/fixtures.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('selecting keeps the view, and typing changes only the name that is meant', async ({
  unopened: designer,
}) => {
  const { page, canvas, inspector } = designer;
  const design = neutralSketch('rack', ['r1', 'r2', 'r3', 'r4', 'r5', 'r6', 'r7'], 7, 0);
  design.metadata.name = 'shop';
  for (const [at, host] of design.hosts.entries()) host.name = `cp${at + 1}.shop.lan`;
  await designer.startWith(design);
  const card = (name: string) => canvas.shape('host', `${name}.shop.lan`);

  for (const besideHosts of [false, true]) {
    if (besideHosts) await designer.openPanel('hosts');
    const before = await canvas.headOf(card('cp2'));
    await canvas.select(card('cp2'));
    await expect(inspector.root).toBeVisible();
    expect(await canvas.headOf(card('cp2'))).toEqual(before);
    await canvas.deselect();
    await expect(inspector.root).toBeHidden();
    expect(await canvas.headOf(card('cp2'))).toEqual(before);
  }
  await page.keyboard.press('Escape');
  await expect(designer.panel('hosts')).toBeHidden();

  await test.step('a name typed on a card keeps the hidden domain', async () => {
    await canvas.select(card('cp2'));
    await page.keyboard.type('fra1-cp2\n');
    await expect(card('fra1-cp2')).toBeFocused();
    await canvas.deselect();
  });

  await test.step('a double click reaches a card that its first click has covered', async () => {
    const { x } = await canvas.headOf(card('cp7'));
    await canvas.select(card('cp7'));
    const edge = (await inspector.root.boundingBox())!.x;
    expect(x).toBeGreaterThan(edge);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await expect(page.getByTestId(testIds.renameField)).toBeFocused();
    expect((await canvas.headOf(card('cp7'))).x).toBeLessThan(edge);
    await page.keyboard.press('Escape');
  });

  await test.step('Settings names the design only after it had the cluster’s name', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('Cluster name\n');
    const field = designer.panel('settings').getByRole('textbox', { name: 'Cluster name' });
    await field.clear();
    await field.pressSequentially('shop-eu\n');
    await expect(designer.designName).toHaveAttribute('data-stored-name', 'shop');
    await designer.rename('shop-eu');
    await designer.inspector.enter(field, 'store');
    await expect(designer.designName).toHaveAttribute('data-stored-name', 'store');
  });
});
