import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expectAccessible, expectAccessibleInBothThemes } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel, startingWith } from '../../support/labels.ts';

/** What has come up or changed while the rest of the page is as it was. */
const dialogs = '[role=dialog]';
const panel = '[data-panel]';

test('axe finds no violations in any state of the page', async ({ designer }) => {
  test.slow();
  const { page, canvas, analysis, problems, simulation, starters } = designer;
  await expectAccessible(designer, 'empty');
  await designer.press('show-starters');
  await expect(starters.card('stacked-3-zones')).toContainText(
    'Survives the loss of any one host or zone',
  );
  await expectAccessible(designer, 'starters', dialogs);
  await starters.choose('bad-load-balancers-one-zone');
  await expect(canvas.root.getByRole('treeitem').first()).toBeVisible();
  await designer.openPanel('problems');
  await expect(problems.list.getByRole('listitem').first()).toBeVisible();
  await expectAccessibleInBothThemes(designer, 'design');

  await problems.expand('failure-domain/zone-not-survived');
  await expect(problems.list).toContainText(partOfLabel('problems:whatToDo'));
  await expectAccessible(designer, 'problem with fix', panel);

  await designer.openPanel('analysis');
  await analysis.unfold();
  await expectAccessible(designer, 'analysis', panel);

  await designer.openPanel('mermaid');
  await designer.mermaid.show('cluster');
  await expect(designer.view.getByRole('textbox')).toBeVisible();
  await expectAccessible(designer, 'Mermaid diagram', panel);

  await designer.openPanel('files');
  await expect(designer.view.getByRole('article')).toBeVisible();
  await expectAccessible(designer, 'files', panel);

  await designer.openPanel('settings');
  await expectAccessible(designer, 'settings', panel);

  await page.keyboard.press('Shift+W');
  await canvas.shape('zone', 'zone-a').focus();
  await page.keyboard.press('x');
  await expect(simulation.answer).toHaveAttribute('data-api', 'unavailable');
  await expectAccessible(designer, 'simulation');
  await simulation.press('save');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectAccessible(designer, 'saving a scenario', dialogs);
  await page.keyboard.press('Enter');
  await simulation.press('open');
  await expect(page.getByRole('dialog').getByRole('listitem')).toBeVisible();
  await expectAccessible(designer, 'saved scenarios', dialogs);
});

test('a design is drawn, edited and undone by keyboard alone', async ({ designer }) => {
  const { canvas, inspector, page } = designer;
  await canvas.paletteEntry('control-plane').focus();
  await page.keyboard.press('Enter');
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
  await canvas.paletteEntry('etcd').focus();
  await page.keyboard.press('Enter');
  await expect(canvas.shapes('etcd')).toHaveCount(1);

  // From any entry of the palette Tab leads through the decisions into the canvas.
  await expect(canvas.decisions.filter({ hasText: 'etcd' })).toBeVisible();
  await canvas.paletteEntry('worker').focus();
  for (const word of await canvas.decisions.all()) {
    await page.keyboard.press('Tab');
    await expect(word).toBeFocused();
  }
  await page.keyboard.press('Tab');
  await expect(canvas.shapes('etcd')).toBeFocused();
  await page.keyboard.press('Home');
  const host = canvas.shapes('host').first();
  await expect(host).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(inspector.title).toHaveText(/.+-1/);
  await host.focus();
  await page.keyboard.press('F2');
  await page.keyboard.type('keyed');
  await page.keyboard.press('Enter');
  await expect(canvas.shape('host', 'keyed')).toBeFocused();

  await page.keyboard.press('Delete');
  await expect(canvas.shapes('host')).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(canvas.shape('host', 'keyed')).toBeVisible();
  await page.keyboard.press('Control+y');
  await expect(canvas.shapes('host')).toHaveCount(0);
});

test('the focus moves on when a key removes the focused element', async ({ designer }) => {
  const { canvas, inspector, page } = designer;
  const { keyboard } = page;
  await canvas.root.getByTestId(testIds.template('stacked-3-zones')).press('Enter');
  await expect(canvas.root.getByRole('tree')).toBeFocused();
  await designer.startFrom('bad-two-zones-2-1');
  await designer.openPanel('problems');

  const host = canvas.shape('host', 'master-1');
  await host.focus();
  await keyboard.press('Control+d');
  await expect(canvas.shape('host', 'master-4')).toBeFocused();
  await keyboard.press('Control+z');
  await expect(canvas.shapes('host')).toHaveCount(5);
  // The keyboard is back on what was copied, and verbs are for that.
  await expect(host).toBeFocused();
  await keyboard.press('F2');
  await expect(page.getByTestId(testIds.renameField)).toBeFocused();
  await keyboard.press('Escape');

  await host.press('Enter');
  await inspector.root.getByRole('button', namedBy('app:actions.delete-selection')).press('Enter');
  await expect(page.locator('body :focus')).toBeVisible();
  await designer.openPanel('problems');
  await designer.view.getByRole('button', namedBy('app:actions.close-panel')).press('Enter');
  await expect(canvas.root.getByRole('tree')).toBeFocused();
});

test('? lists the shortcuts, Escape closes, the focus comes back', async ({ designer }) => {
  const { page } = designer;
  const opener = page.getByRole('button', namedBy('app:menu'));
  await opener.focus();
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog', namedBy('app:shortcuts.title'));
  await expect(
    dialog.getByRole('row', { name: startingWith('app:actions.undo', { step: '' }) }),
  ).toContainText('Z');
  await expect(dialog.getByRole('row')).not.toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(opener).toBeFocused();
});

test('axe finds no violations in dialogs and menus, nor on a narrow page', async ({
  unopened: designer,
}) => {
  test.slow();
  const { page, canvas } = designer;
  const { keyboard } = page;
  const menu = '[role=menu]';
  await designer.startFrom('bad-two-zones-2-1');
  const host = canvas.shape('host', 'master-1');
  /** What the keys open, on a selected host, is looked at in both themes and left by Escape. */
  const look = async (state: string, part: string, ...keys: readonly string[]): Promise<void> => {
    await host.focus();
    await keyboard.press('Space');
    for (const key of keys) await keyboard.press(key);
    await expect(page.locator(part).first()).toBeVisible();
    await expect(page.locator(part).locator('[aria-busy=true]')).toHaveCount(0);
    await expectAccessible(designer, state, part);
    await keyboard.press('Escape');
    await expect(page.locator(part)).toHaveCount(0);
    await keyboard.press('Escape');
  };
  await look('connect', dialogs, 'c');
  await look('move', dialogs, 'm');
  await look('shortcuts', dialogs, '?');
  await look('save a version', dialogs, 'Shift+S');
  await look('present', dialogs, 'Shift+P');
  await look('add', menu, 'a');
  await look('menu of a shape', menu, 'Shift+F10');
  await keyboard.press('Shift+L');
  await expect(designer.toasts).toBeVisible();
  await expectAccessible(designer, 'message', `[data-testid=${testIds.toasts}]`);

  await page.setViewportSize({ width: 390, height: 844 });
  // Axe does not see that the canvas cuts off shapes, and takes them to cover the dock.
  for (const _step of [1, 2, 3, 4]) {
    await canvas.zoom();
    await canvas.root.getByRole('tree').press('ControlOrMeta+-');
  }
  await canvas.zoom();
  await expectAccessible(designer, 'narrow');
  const dock = page.getByRole('navigation', namedBy('app:dock.label'));
  for (const sheet of ['problems', 'hosts', 'mermaid', 'files'] as const) {
    await dock
      .getByRole('button', { name: partOfLabel(`app:actions.show-${sheet}`) })
      .press('Enter');
    // Plain text stands in for the editor while that loads.
    if (sheet === 'mermaid') await designer.view.getByRole('textbox').waitFor();
    await expectAccessible(designer, `narrow: ${sheet}`);
  }
});

test.describe('at 200% zoom and in high contrast mode', () => {
  test.use({ viewport: { width: 640, height: 360 }, forcedColors: 'active' });
  test('the empty canvas is fully reachable, and links have a system colour', async ({
    designer,
  }) => {
    const { page, canvas } = designer;
    const template = canvas.root.getByTestId(testIds.template('stacked-3-zones'));
    for (const offer of [
      template,
      canvas.root.getByRole('button', { name: startingWith('canvas:empty.open') }),
    ]) {
      await offer.scrollIntoViewIfNeeded();
      await expect(offer).toBeInViewport({ ratio: 1 });
    }
    await template.click();
    const text = await page.evaluate(() => getComputedStyle(document.body).color);
    const line = canvas.link('lb-1', 'master-1').locator('.react-flow__edge-path');
    await expect(line).toHaveCSS('stroke', text);
  });
});
