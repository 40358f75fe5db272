import { expect, test } from '../../support/fixtures.ts';
import { startingWith } from '../../support/labels.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';

const starter = 'stacked-3-zones';

test('a zone is copied to another tab and back, in one step', async ({
  unopened: designer,
  context,
}) => {
  const { page, canvas } = designer;
  await designer.startFrom(starter);
  await canvas.select(canvas.shape('zone', 'zone-c'));
  await page.keyboard.press('Control+c');
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(JSON.parse(text)).toMatchObject({ apiVersion: 'quorate/v3', part: {} });

  const other = new DesignerPage(await context.newPage());
  await other.open();
  await other.press('new-design');
  await other.canvas.root.click({ position: { x: 700, y: 5 } });
  await other.page.keyboard.press('Control+v');
  await expect(other.canvas.shape('zone', 'zone-c')).toBeVisible();
  await expect(other.canvas.shapes('control-plane')).toHaveCount(1);
  await expect(other.canvas.shapes('etcd')).toHaveCount(1);
  await other.undoButton(/zone-c/).click();
  await expect(other.canvas.shapes('host')).toHaveCount(0);

  // What is no part of a design is refused in one message, and changes nothing.
  await other.page.evaluate(() => navigator.clipboard.writeText('just some words'));
  await other.page.keyboard.press('Control+v');
  await expect(other.toasts).toHaveCount(1);
});

test('hosts are cut, pasted and duplicated by keyboard', async ({ unopened: designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom(starter);
  const hosts = await canvas.shapes('host').count();
  const first = canvas.shapes('host').first();
  const name = (await designer.topology()).hosts[0]?.name ?? '';
  await first.focus();
  await page.keyboard.press('Enter');
  await first.focus();
  await page.keyboard.press('Control+d');
  await expect(canvas.shapes('host')).toHaveCount(hosts + 1);
  await expect(designer.undoButton(new RegExp(name))).toBeEnabled();
  // The keyboard goes on with the copy.
  await expect(canvas.root.locator('.react-flow__node.selected')).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(canvas.shapes('host')).toHaveCount(hosts);

  await first.focus();
  await page.keyboard.press('Enter');
  await first.focus();
  await page.keyboard.press('Control+x');
  await expect(canvas.shapes('host')).toHaveCount(hosts - 1);
  await page.keyboard.press('Control+v');
  await expect(canvas.shape('host', name)).toBeVisible();
  await expect(canvas.shapes('host')).toHaveCount(hosts);

  // A zone goes with all that lies in it, and comes back so.
  await canvas.shape('zone', 'zone-c').focus();
  await page.keyboard.press('Enter');
  await canvas.shape('zone', 'zone-c').focus();
  await page.keyboard.press('Control+x');
  await expect(canvas.shape('host', 'master-3')).toHaveCount(0);
  await page.keyboard.press('Control+v');
  await expect(canvas.shape('host', 'master-3')).toBeVisible();
  await expect(canvas.shapes('host')).toHaveCount(hosts);
});

test.describe('without the clipboard', () => {
  test.use({ permissions: [] });
  test('the menu names the shortcut to use instead', async ({ unopened: designer }) => {
    const { page, canvas } = designer;
    await designer.startFrom(starter);
    await page.evaluate(() => {
      const refuse = (): Promise<never> =>
        Promise.reject(new DOMException('refused', 'NotAllowedError'));
      Object.defineProperty(navigator, 'clipboard', {
        value: { readText: refuse, writeText: refuse },
      });
    });
    await canvas.root.click({ button: 'right', position: { x: 8, y: 8 } });
    await page
      .getByRole('menuitem', { name: startingWith('app:actions.paste') })
      .first()
      .click();
    await expect(designer.toast('Ctrl/Cmd+V')).toBeVisible();
  });
});
