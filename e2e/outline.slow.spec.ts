import { kindTitle } from '../src/design/model/kind-names.ts';
import { testIds } from '../src/page/ui/test-ids.ts';
import { expectAccessible } from './expect-accessible.ts';
import { expect, test } from './fixtures.ts';
import { label, named, part, whole } from './labels.ts';
import type { PaletteKind } from './pages/canvas.ts';
import type { DesignerPage } from './pages/designer-page.ts';

/** Opens the outline by its key. */
async function openOutline({ page, canvas }: DesignerPage): Promise<void> {
  await canvas.root.waitFor();
  await page.keyboard.press('2');
  await expect(page.getByTestId(testIds.outline)).toBeVisible();
}

/** What the rows say, a line each: name, kind, address, place, version or port. */
async function rowsOf({ page }: DesignerPage): Promise<string[]> {
  const rows = page.getByTestId(testIds.outline).locator('tbody tr');
  return rows.evaluateAll((all) =>
    all.map((row) =>
      [...row.querySelectorAll('td')]
        .slice(0, 4)
        .map((cell) => cell.textContent.trim())
        .join(' | '),
    ),
  );
}

test('a small design is built in the outline by keyboard alone', async ({ designer }) => {
  const { page } = designer;
  const { keyboard } = page;
  const grid = page.getByTestId(testIds.outline);
  const field = grid.getByRole('textbox');
  /** Chooses from the menu that is open and types the name of what is added. */
  const add = async (kind: PaletteKind, name: string): Promise<void> => {
    await expect(designer.canvas.addition(kind)).toBeVisible();
    await designer.canvas.addition(kind).press('Enter');
    await expect(field).toBeFocused();
    await keyboard.type(name);
    await keyboard.press('Enter');
    await expect(field).toHaveCount(0);
  };
  const zone = kindTitle('zone', 'en');
  await openOutline(designer);
  await expect(page.getByRole('button', named('outline:add'))).toBeFocused();
  await keyboard.press('Enter');
  await add('zone', 'north');
  await keyboard.press('Insert');
  await add('host', 'm1');
  // The name is left by Tab for the address, which is refused in place until it is one.
  await keyboard.press('F2');
  await expect(field).toBeFocused();
  await keyboard.press('Tab');
  await expect(field).toHaveAccessibleName(
    whole('outline:edit', { column: label('outline:columns.address'), name: 'm1' }),
  );
  await keyboard.type('10.0.0.300');
  await keyboard.press('Enter');
  await expect(grid.getByRole('alert')).toContainText('10.0.0.300');
  await field.fill('10.0.0.11');
  await keyboard.press('Enter');
  await expect(grid.getByRole('row', { name: /^m1 10\.0\.0\.11 .* north/ })).toBeVisible();
  await keyboard.press('Insert');
  await add('control-plane', 'm1');
  expect(await rowsOf(designer)).toEqual([
    `north |  | ${zone} | `,
    `m1 | 10.0.0.11 | ${kindTitle('control-plane', 'en')} | north`,
  ]);

  // A second zone beside the first; the host goes there and back.
  await page.getByRole('button', named('outline:add')).focus();
  await keyboard.press('Escape');
  await page.getByRole('button', named('outline:add')).press('Enter');
  await add('zone', 'south');
  await keyboard.press('Alt+Shift+ArrowUp');
  await expect.poll(() => rowsOf(designer).then((rows) => rows[0])).toMatch(/^south /);
  await keyboard.press('Control+z');
  await expect.poll(() => rowsOf(designer).then((rows) => rows[0])).toMatch(/^north /);

  await keyboard.press('Delete');
  await expect.poll(() => rowsOf(designer).then((rows) => rows.length)).toBe(2);
  // What comes next, or else before, is selected and has the keyboard.
  await expect(grid.getByRole('row', { selected: true })).toBeFocused();
  await keyboard.press('Control+z');
  await expect.poll(() => rowsOf(designer).then((rows) => rows.length)).toBe(3);
  await expect(designer.canvas.root.getByText('south')).toBeVisible();
});

test('rows of a spreadsheet are looked at, applied as one step and undone', async ({
  designer,
}) => {
  const { page } = designer;
  await openOutline(designer);
  await page.getByRole('button', named('outline:paste.open')).click();
  const dialog = page.getByRole('dialog');
  await dialog
    .getByRole('textbox', named('outline:paste.text'))
    .fill(
      '可用区\t主机名\t角色\tIP地址\na\tm1\tmaster, etcd\t10.0.0.11\nb\tm2\tmaster, etcd\t10.0.0.12\nc\tm3\tmaster, etcd\t10.0.0.13\nc\tm4\twizard\t10.0.0.14',
    );
  await expect(dialog.getByRole('row', { name: /wizard/ })).toContainText(
    part('outline:paste.changes.wrong'),
  );
  await expect(
    dialog.getByText(part('outline:paste.counts', { add: 3, change: 0, same: 0 })),
  ).toBeVisible();
  await expect(dialog.getByText(part('outline:paste.leftOut', { count: 1 }))).toBeVisible();
  await dialog.getByRole('button', named('outline:paste.apply', { count: 3 })).click();
  await expect(dialog).toHaveCount(0);
  await expect.poll(() => rowsOf(designer).then((rows) => rows.length)).toBe(12);
  await page.keyboard.press('Control+z');
  await expect.poll(() => rowsOf(designer).then((rows) => rows.length)).toBe(0);

  // Rows on the clipboard come to the same dialog wherever they are pasted on the page.
  await page.evaluate(() => navigator.clipboard.writeText('m9,10.0.0.9,worker'));
  await designer.canvas.root.click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Control+v');
  await expect(dialog.getByRole('textbox', named('outline:paste.text'))).toHaveValue(
    'm9,10.0.0.9,worker',
  );
  await dialog.getByRole('textbox', named('outline:paste.text')).fill('zone\tip\na\t10.0.0.1');
  await expect(dialog.getByRole('alert')).toBeVisible();
  await expect(dialog.getByRole('button', named('outline:paste.applyNone'))).toBeDisabled();

  // Merged cells come as one value with empty ones below it.
  await dialog
    .getByRole('textbox', named('outline:paste.text'))
    .fill('zone\tname\nzone-a\tm1\n\tm2');
  const second = dialog.getByRole('row', { name: /m2/ });
  await expect(second).toContainText('zone-a');
  await dialog.getByRole('checkbox', named('outline:paste.merged')).click();
  await expect(second).not.toContainText('zone-a');

  // So do those of a file.
  await page.keyboard.press('Escape');
  await designer.dropFiles({ name: 'hosts.csv', content: 'name,ip\nm9,10.0.0.9\n' });
  await dialog.getByRole('button', named('outline:paste.apply', { count: 1 })).click();
  await expect.poll(() => rowsOf(designer).then((rows) => rows.length)).toBe(1);
});

test('rows and cells are copied, cut, edited and pasted as in a spreadsheet', async ({
  designer,
}) => {
  const { page } = designer;
  const { keyboard } = page;
  await designer.startFrom('stacked-3-zones');
  await openOutline(designer);
  const grid = page.getByTestId(testIds.outline);
  const host = grid.getByRole('row', { name: ` ${kindTitle('host', 'en')} ` }).first();
  const name = (await host.locator('td').first().textContent())?.trim() ?? '';
  await host.locator('td').first().click();
  await keyboard.press('Control+c');
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text.split('\n')[0]).toBe('name\trole\thost\taddress\tregion\tzone\track\tversion\tport');
  expect(text.split('\n')[1]).toContain(`${name}\thost\t\t`);

  await keyboard.press('Control+x');
  await grid
    .getByRole('row', { name: /^zone-c / })
    .locator('td')
    .first()
    .click();
  await keyboard.press('Control+v');
  await expect(
    grid.getByRole('row', { name: new RegExp(`^${name} .*${kindTitle('host', 'en')} zone-c`) }),
  ).toBeVisible();

  const addressOf = (host: string) =>
    grid
      .getByRole('row', { name: new RegExp(`^${host} .*${kindTitle('host', 'en')} `) })
      .locator('td')
      .nth(1);
  await addressOf('master-1').click();
  // What is typed takes the place of the old address, digits too, and Enter goes down the column.
  for (const address of ['10.7.0.1', '10.7.0.2']) {
    await keyboard.type(address);
    await keyboard.press('Enter');
    await expect(grid.getByText(address)).toBeVisible();
  }
  await keyboard.press('Escape');
  await addressOf('master-1').click();
  await page.evaluate(() => navigator.clipboard.writeText('10.8.0.1\n10.8.0.2\n'));
  await keyboard.press('Control+v');
  await expect(addressOf('master-1')).toHaveText('10.8.0.1');
  await expect(grid.getByText('10.8.0.2')).toBeVisible();
  await designer.undoButton(/\b2\b/).click();
  await expect(addressOf('master-1')).toHaveText('10.7.0.1');
});

test('the outline follows the selection, and axe finds no violations', async ({ designer }) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  await openOutline(designer);
  const panel = '[data-view]';
  const grid = page.getByTestId(testIds.outline);
  // Screen readers put the focus on a row themselves; the keys are for that one then.
  await grid.getByRole('row', { name: /^zone-c / }).focus();
  await page.keyboard.press('ArrowLeft');
  await expect(grid.getByRole('row', { name: /^zone-b / })).toBeVisible();
  await expect(grid.getByRole('row', { name: /^master-3 / })).toHaveCount(0);
  await canvas.shape('control-plane', 'master-3').click();
  await designer.openPanel('hosts');
  const row = grid.getByRole('row', { selected: true });
  await expect(row).toHaveAccessibleName(/master-3/);
  await expect(row).toBeInViewport();
  await expect(row).not.toBeFocused();
  await expectAccessible(designer, 'rows', panel);
  await row.focus();
  await page.keyboard.press('F2');
  await expectAccessible(designer, 'a cell that is edited', panel);
  await page.keyboard.press('Escape');
  await page.getByRole('button', named('outline:paste.open')).click();
  await page.getByRole('dialog').getByRole('textbox').fill('m9\tmaster\t10.0.0.9\nm8\twizard\t10');
  await expect(page.getByRole('dialog').getByText(label('outline:paste.guessed'))).toBeVisible();
  await expectAccessible(designer, 'rows to paste', '[role=dialog]');
});
