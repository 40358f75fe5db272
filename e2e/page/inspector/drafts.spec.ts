import type { Locator } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { shiftClock } from '../../support/clock.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy } from '../../support/labels.ts';
import { bytesOf, DesignerPage } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';
import { listedPlaceholders } from '../../../src/testing/designs/placeholders.ts';

// A field changes the design once, when the user leaves it. No fragment is stored, and nothing typed
// is dropped in silence.

const card = ({ canvas }: DesignerPage, name: string): Locator => canvas.shape('host', name);
const nameField = ({ inspector }: DesignerPage): Locator => inspector.text('host.name');
const button = ({ page }: DesignerPage, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true }).first();

/** Replaces the text of a field key by key, without committing. */
async function typeOver(field: Locator, text: string): Promise<void> {
  await field.click();
  await field.press('ControlOrMeta+a');
  await (text === '' ? field.press('Delete') : field.pressSequentially(text));
}

/** Clicks where `control` is before the press, and releases after `meanwhile` has seen its effect. */
async function clickSlowly(control: Locator, meanwhile: () => Promise<void>): Promise<void> {
  await control.hover();
  await control.page().mouse.down();
  await meanwhile();
  await control.page().mouse.up();
}

async function otherTab({ page }: DesignerPage): Promise<DesignerPage> {
  const other = new DesignerPage(await page.context().newPage());
  await other.open();
  return other;
}

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.canvas.select(card(designer, 'master-2'));
});

test('a commit is one undo step, and Escape and undo work on the whole draft', async ({
  unopened: designer,
  page: { keyboard },
}) => {
  const name = nameField(designer);
  await typeOver(name, 'fra-cp02 ');
  await expect(designer.undoButton()).toBeDisabled();
  await keyboard.press('Enter');
  await expect(name).toHaveValue('fra-cp02');
  await keyboard.type('xy');
  for (const [keys, shown] of [
    ['ControlOrMeta+z', 'fra-cp02'],
    ['ControlOrMeta+Shift+z', 'fra-cp02xy'],
    ['Escape', 'fra-cp02'],
    ['ControlOrMeta+z', 'fra-cp02xy'],
    ['ControlOrMeta+z', 'fra-cp02'],
    ['ControlOrMeta+z', 'master-2'],
  ] as const) {
    await keyboard.press(keys);
    await expect(name).toHaveValue(shown);
  }
  await expect(designer.undoButton()).toBeDisabled();
  await keyboard.press('ControlOrMeta+Shift+z');
  await expect(card(designer, 'fra-cp02')).toBeVisible();

  await typeOver(name, '');
  await keyboard.press('Enter');
  await expect(name).toHaveAccessibleDescription('Enter a name.');
  await keyboard.press('Escape');
  await expect(name).toHaveValue('fra-cp02');
});

test('half an address is refused, undo brings the example back, and retyping confirms it', async ({
  unopened: designer,
  page: { keyboard },
}) => {
  const address = designer.inspector.text('host.addresses');
  const example = label('inspector:placeholder');
  await typeOver(address, '192.168.7');
  await expect(address).toHaveAccessibleDescription(example);
  await keyboard.press('Enter');
  await expect(address).toHaveAccessibleDescription(/^192.168.7 is not an IP address/);
  await expect(designer.undoButton()).toBeDisabled();
  await keyboard.type('.11\n');
  await expect(card(designer, 'master-2')).toContainText('192.168.7.11');
  await keyboard.press('ControlOrMeta+z');
  await expect(address).toHaveValue('10.0.0.22');
  await expect(address).toHaveAccessibleDescription(example);
  await typeOver(address, '10.0.0.22\n');
  expect(listedPlaceholders(await designer.topology())).not.toContain('10.0.0.22');

  await designer.openPanel('settings');
  await designer.undoButton().click();
  expect(listedPlaceholders(await designer.topology())).toContain('10.0.0.0/24');
  await designer.inspector.enter(designer.inspector.text('network.hostSubnets'), '10.0.0.0/24');
  expect(listedPlaceholders(await designer.topology())).not.toContain('10.0.0.0/24');
});

test('a percentage takes a decimal comma, and a refused one is quoted', async ({
  unopened: designer,
  page,
}) => {
  const figures = async () => Object.values((await designer.topology()).assumptions.availability);
  await designer.openPanel('analysis');
  await page.locator('summary', { hasText: 'Assumptions' }).click();
  const zone = page.getByRole('spinbutton', { name: 'Zone' });
  await typeOver(zone, '99,95');
  await zone.press('Tab');
  expect(await figures()).toEqual([0.9995]);
  await zone.press('ArrowUp');
  await expect(zone).toHaveValue('99.96');
  await typeOver(zone, '999');
  await designer.openPanel('problems');
  await expect(designer.toasts).toContainText(['“999” was not applied. Enter a number from 0 to']);
  expect(await figures()).toEqual([0.9996]);
});

test('a press on a shape, the canvas, a tab or a button commits first', async ({
  unopened: designer,
  page,
}) => {
  const { canvas } = designer;
  const name = nameField(designer);
  const clickEmptyCanvas = async (): Promise<void> => {
    const { x = 0, y = 0, width = 0, height = 0 } = (await canvas.root.boundingBox()) ?? {};
    await page.mouse.click(x + width / 2, y + height - 20);
    await expect(name).toBeHidden();
  };
  await typeOver(name, 'aa');
  await canvas.select(card(designer, 'lb-1'));
  await expect(name).toHaveValue('lb-1');
  await canvas.select(card(designer, 'aa'));
  await typeOver(name, 'bb');
  await clickEmptyCanvas();
  await canvas.select(card(designer, 'bb'));
  await typeOver(name, 'cc');
  await designer.openPanel('problems');
  await canvas.select(card(designer, 'cc'));
  await typeOver(name, 'dd');
  await designer.undoButton().click();
  await expect(name).toHaveValue('cc');
  await designer.redoButton().click();
  await expect(name).toHaveValue('dd');
  await typeOver(name, 'fra-cp02');
  await button(designer, 'Add another').click();
  await expect(canvas.shapes('control-plane')).toHaveCount(4);
  await canvas.select(card(designer, 'fra-cp02'));
  await expect(designer.toast('not applied')).toHaveCount(0);

  await typeOver(name, '');
  await canvas.select(card(designer, 'lb-1'));
  await expect(designer.toast('Name was not changed. Enter a name.')).toBeVisible();
  await card(designer, 'lb-1').press('F2');
  await page.getByTestId(testIds.renameField).fill('edge ');
  await clickEmptyCanvas();
  expect((await designer.topology()).hosts[0]?.name).toBe('edge');
});

test('downloads, the link and shortcuts have the typed text', async ({
  browser,
  unopened: designer,
  page,
}) => {
  const name = nameField(designer);
  const exported = async (text: string, download: string | RegExp): Promise<Buffer> => {
    await typeOver(name, text);
    await designer.press('export');
    const file = page.waitForEvent('download');
    await button(designer, download).click();
    const bytes = await bytesOf(await file);
    if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape');
    return bytes;
  };
  expect(String(await exported('in-file', 'Download Design file'))).toContain('"in-file"');
  expect([...readZip(await exported('in-zip', /^Download zip/)).keys()].join()).toContain('in-zip');
  await typeOver(name, 'saved');
  expect((await designer.saveFile()).text).toContain('"saved"');
  await typeOver(name, 'searched');
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByTestId(testIds.commandPalette).waitFor();
  await page.keyboard.press('Escape');
  await expect(card(designer, 'searched')).toBeVisible();

  await typeOver(name, 'linked');
  await button(designer, 'Copy link').click();
  await expect(designer.toast(/^Link copied/)).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const elsewhere = await browser.newContext();
  await shiftClock(elsewhere);
  const reader = new DesignerPage(await elsewhere.newPage());
  await reader.page.goto(link);
  await expect(card(reader, 'linked')).toBeVisible();
  await elsewhere.close();

  for (const [count, act] of [
    [1, () => button(designer, 'Copy link').click()],
    [2, () => designer.saveFile()],
  ] as const) {
    await typeOver(designer.inspector.text('host.addresses'), `half-${count}`);
    await act();
    await expect(designer.toast(`“half-${count}” was not applied`)).toBeVisible();
  }
});

test('a reload and a closed tab keep the text, and the browser asks if it is refused', async ({
  unopened: designer,
  page,
}) => {
  const asked: string[] = [];
  page.on('dialog', (dialog) => void (asked.push(dialog.type()), dialog.accept()));
  await typeOver(nameField(designer), 'reloaded');
  await designer.reload();
  await designer.canvas.select(card(designer, 'reloaded'));
  expect(asked).toEqual([]);
  await typeOver(nameField(designer), '');
  await designer.reload();
  expect(asked).toEqual(['beforeunload']);

  let [tab, name] = [designer, 'reloaded'];
  for (const runBeforeUnload of [true, false]) {
    await tab.canvas.select(card(tab, name));
    await typeOver(nameField(tab), (name = `closed-${runBeforeUnload}`));
    await Promise.all([tab.page.waitForEvent('close'), tab.page.close({ runBeforeUnload })]);
    tab = await otherTab(designer);
    await expect(card(tab, name)).toBeVisible();
  }
});

test('another tab changes the value, deletes the host, or deletes a row above', async ({
  unopened: designer,
  page,
}) => {
  await designer.saved();
  const other = await otherTab(designer);
  await other.canvas.select(card(other, 'master-2'));
  const name = nameField(designer);
  await typeOver(name, 'mine');
  await other.inspector.enter(nameField(other), 'theirs');
  await expect(name).toHaveAccessibleDescription(/This value was changed elsewhere to “theirs”/);
  await name.press('Enter');
  await expect(nameField(other)).toHaveValue('mine');
  await typeOver(name, 'gone');
  await button(other, 'Delete selection').click();
  await expect(designer.toast('“gone” was not applied')).toBeVisible();

  for (const tab of [designer, other]) {
    await tab.openPanel('settings');
    await button(tab, /^Flags and/).click();
  }
  for (const flag of ['first', 'second', 'third']) {
    await button(designer, 'Add flag').click();
    await typeOver(page.getByRole('textbox', namedBy('inspector:fields.optionName')).last(), flag);
    await page.keyboard.press('Tab');
    await page.keyboard.type('1');
  }
  await typeOver(designer.inspector.text('fields.optionValue').nth(1), 'ty');
  await expect(other.inspector.text('fields.optionValue').nth(2)).toHaveValue('1');
  await button(other, 'Remove first').click();
  await expect(designer.inspector.text('fields.optionValue')).toHaveCount(2);
  await page.keyboard.type('ped');
  expect((await designer.topology()).cluster.apiServerOptions).toEqual([
    { name: 'second', value: 'typed' },
    { name: 'third', value: '1' },
  ]);
});

test('Enter and Escape of an input method end no draft', async ({ unopened: designer, page }) => {
  const note = page.getByPlaceholder(label('inspector:addNote'));
  const cdp = await page.context().newCDPSession(page);
  const compose = (text: string) =>
    cdp.send('Input.imeSetComposition', { text, selectionStart: 2, selectionEnd: 2 });
  await note.click();
  await compose('zhu');
  for (const key of ['Escape', 'Enter'])
    await cdp.send('Input.dispatchKeyEvent', {
      type: 'rawKeyDown',
      key,
      windowsVirtualKeyCode: 229,
    });
  await cdp.send('Input.insertText', { text: '主节点' });
  await expect(designer.undoButton()).toBeDisabled();
  await note.press('Enter');
  await compose('yi');
  await designer.canvas.select(card(designer, 'lb-1'));
  expect((await designer.topology()).notes).toMatchObject([{ text: '主节点yi' }]);
});

test('a control that the commit moves still gets its click', async ({
  unopened: designer,
  page,
}) => {
  const { inspector } = designer;
  const address = inspector.text('host.addresses');
  const clickAfterRefusal = async (control: Locator): Promise<void> => {
    await typeOver(address, 'not-an-address-but-a-long-text');
    const before = await control.boundingBox();
    await clickSlowly(control, () => expect.poll(() => control.boundingBox()).not.toEqual(before));
  };
  await clickAfterRefusal(inspector.section('hardware'));
  await expect(inspector.section('hardware')).toHaveAttribute('aria-expanded', 'true');
  const note = page.getByPlaceholder(label('inspector:addNote'));
  await clickAfterRefusal(note);
  await expect(note).toBeFocused();
  await typeOver(address, '10.0.0.77');
  await inspector.choose('host.failureDomain', { name: 'zone-c' });
  expect((await designer.topology()).hosts.find(({ name }) => name === 'master-2')).toMatchObject({
    addresses: ['10.0.0.77'],
    failureDomain: 'zone-c',
  });
});

test('Hosts undoes a cell, and counts refused values instead of saying that it is done', async ({
  unopened: designer,
  page: { keyboard },
}) => {
  const hosts = designer.panel('hosts');
  await designer.openPanel('hosts');
  await typeOver(designer.hostsCell('Name of master-2'), 'fra-cp02\n');
  await keyboard.press('ControlOrMeta+z');
  await expect(designer.undoButton()).toBeDisabled();
  await typeOver(designer.hostsCell('Address of master-2'), '10.0.0.5/33\n');
  await typeOver(designer.hostsCell('Host subnet'), '10.0.0.0/33\n');
  await hosts.getByRole('button', { name: '2 values were not applied' }).click();
  await expect(designer.hostsCell('Address of master-2')).toBeFocused();
  await designer.openPanel('problems');
  for (const text of ['10.0.0.5/33', '10.0.0.0/33'])
    await expect(designer.toast(`“${text}” was not applied`)).toBeVisible();
  await expect(designer.undoButton()).toBeDisabled();
});

test('Settings commits a text at a press on a tab, and a list at a reload', async ({
  unopened: designer,
}) => {
  const { inspector } = designer;
  await designer.openPanel('settings');
  await button(designer, /^Names and ports/).click();
  await typeOver(inspector.text('cluster.clusterName'), 'typed-name');
  await expect(designer.undoButton()).toBeDisabled();
  await designer.openPanel('problems');
  await designer.openPanel('settings');
  await typeOver(inspector.text('cluster.podSubnets'), 'fd00::/56');
  await designer.reload();
  await card(designer, 'master-2').waitFor();
  const { cluster } = await designer.topology();
  expect([cluster.clusterName, cluster.podSubnets.at(-1)]).toEqual(['typed-name', 'fd00::/56']);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true });

  test('a tap on a shape or a button commits first', async ({ unopened: designer }) => {
    await typeOver(nameField(designer), 'tapped');
    await card(designer, 'lb-1').tap({ position: { x: 40, y: 12 } });
    await expect(card(designer, 'tapped')).toBeVisible();
    await typeOver(nameField(designer), 'edge');
    await button(designer, 'Add another').tap();
    await expect(card(designer, 'edge')).toBeVisible();
  });
});
