import { existsSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { connectAgent } from '../../cli/agent.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test as base } from '../../support/fixtures.ts';
import { freePort } from '../../support/free-port.ts';
import { label, namedBy } from '../../support/labels.ts';
import { bytesOf, DesignerPage } from '../../support/pages/designer-page.ts';
import { LibraryDriver } from '../../support/pages/library.ts';
import { file, WorkingCopy } from '../../support/working-copy.ts';
import { shiftClock } from '../../support/clock.ts';

const test = base.extend<{ copy: WorkingCopy }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright needs the pattern
  baseURL: async ({}, provide) => provide(`http://127.0.0.1:${await freePort()}/`),
  copy: async ({ baseURL }, provide) => {
    const copy = new WorkingCopy(new URL(baseURL!).port);
    await copy.start();
    await provide(copy);
    await copy.end();
  },
});

// Browsers log requests that lose a race, and those that a stopped server does not answer.
test.use({ provoked: /Failed to load resource.*(?:412|403|ERR_CONNECTION|ERR_EMPTY)|NotLoaded/ });

const state = (
  { saveState }: DesignerPage,
  name: 'saved' | 'unreadable' | 'refused' | 'gone' | 'closed' | 'changed',
): Locator => saveState.getByText(label(`app:disk.${name}`, { file }));

async function open({ url }: WorkingCopy, page: Page): Promise<DesignerPage> {
  await page.goto(url);
  const designer = new DesignerPage(page);
  await expect(designer.saveState).toContainText(file);
  return designer;
}

async function rename({ canvas }: DesignerPage, zone: string, name: string): Promise<void> {
  // The middle of the title belongs to a link.
  await canvas.shape('zone', zone).getByText(zone).dblclick();
  const field = canvas.root.getByTestId(testIds.renameField);
  await field.fill(name);
  await field.press('Enter');
}

test('the main job, while an agent, an editor, git and a second browser change the file', async ({
  copy,
  page,
  browser,
}) => {
  const designer = await open(copy, page);
  const { canvas, changes } = designer;
  await expect(designer.verdict.survives('zone')).toBeVisible();
  expect(copy.printed).toContain('stores data separately for each port');
  expect(page.url()).not.toContain('#');

  await rename(designer, 'zone-a', 'fra');
  const mine = copy.committed
    .replace('name: zone-a', 'name: fra')
    .replace(', placeholders: [zone-a]', '');
  await expect.poll(copy.read).toBe(mine);

  // Two changes of an agent are one proposal. Undoing it brings back the text, with its comments.
  const agent = await connectAgent(copy.folder);
  try {
    await agent.call('design', { file, remove: ['lb-2'] });
    await expect(changes.rows).toHaveCount(1);
    await agent.call('design', { file, vip: '10.0.0.9' });
    // The VIP also confirms the example subnet, which is the third row.
    await expect(changes.rows).toHaveCount(3);
    await expect(changes.line).toContainText(
      /Survives the loss of any one host or zone.*Fails if lb-1 is lost/,
    );
    await changes.decideAll('undoAll.all');
    await expect.poll(copy.read).toBe(mine);
    expect((await agent.call('design', { file })).text).toContain('The user has');
  } finally {
    await agent.client.close();
  }

  copy.write(copy.read().replace(/name: zone-b(.*)/, 'name: muc$1 # typed in an editor'));
  await changes.decide('accept', 'muc');
  await expect(changes.root).toBeHidden();

  const elsewhere = await browser.newContext();
  await shiftClock(elsewhere);
  const second = await open(copy, await elsewhere.newPage());
  await rename(second, 'zone-c', 'ber');
  await expect(canvas.shape('zone', 'ber')).toBeVisible();
  await expect(changes.root).toBeHidden();
  await designer.rename('production');
  await expect(second.designName).toHaveText('production');
  expect(copy.git('diff', '--numstat')).toBe(`4\t4\t${file}\n`);
  expect(copy.read()).toMatch(/name: muc.* # typed in an editor/);
  expect(copy.git('status', '--short')).toBe(` M ${file}\n`);

  // What the page exports is the design of the file.
  const download = page.waitForEvent('download');
  await designer.runCommand('download-bundle');
  writeFileSync(path.join(copy.folder, 'bundle.zip'), await bytesOf(await download));
  expect(copy.quorate('diff', file, 'bundle.zip')).toContain('No differences');

  copy.git('checkout', file);
  for (const each of [designer, second]) await expect(each.changes.rows).toHaveCount(4);
  await changes.decideAll('acceptAll.all');
  await expect(state(designer, 'saved')).toBeVisible();
  expect(copy.read()).toBe(copy.committed);
  await elsewhere.close();
});

test('two tabs share one stored design, and neither takes back a change from outside', async ({
  copy,
  page,
  context,
}) => {
  const tabs = [await open(copy, page), await open(copy, await context.newPage())] as const;
  for (const [round, tab] of [...tabs, ...tabs].entries()) {
    copy.replace(
      round === 0 ? 'name: zone-a' : `name: outside-${round - 1}`,
      `name: outside-${round}`,
    );
    for (const { changes } of tabs) await changes.decide('accept', `outside-${round}`);
    await tab.rename(`inside-${round}`);
    await expect.poll(copy.read).toContain(`name: inside-${round}`);
    for (const each of tabs) await expect(state(each, 'saved')).toBeVisible();
    expect(copy.read()).toContain(`name: outside-${round}`);
  }
  const [designer] = tabs;
  await designer.reload();
  await expect(state(designer, 'saved')).toBeVisible();
  const library = new LibraryDriver(page);
  await library.open();
  await expect(library.rows).toHaveCount(1);
});

test('edits wait while the file is broken or deleted', async ({ copy, page }) => {
  const designer = await open(copy, page);
  const dialog = page.getByRole('dialog');
  const broken = copy.committed.replace('hosts:', 'hosts: [');
  copy.write(broken);
  await expect(state(designer, 'unreadable')).toBeVisible();
  await rename(designer, 'zone-a', 'fra');
  await expect(dialog).toBeHidden();
  await state(designer, 'unreadable').click();
  await expect(dialog).toContainText(/line \d+/);
  expect(copy.read()).toBe(broken);
  // The editor finishes another change. Both count.
  copy.write(copy.committed.replace('name: zone-b', 'name: muc'));
  await expect(dialog).toBeHidden();
  await designer.changes.decide('accept', 'muc');
  await expect.poll(copy.read).toMatch(/name: fra[^]*name: muc/);
  copy.git('commit', '--all', '--quiet', '--message', 'Name two zones');

  rmSync(copy.path);
  await expect(state(designer, 'gone')).toBeVisible();
  await rename(designer, 'zone-c', 'ber');
  await page.keyboard.press('ControlOrMeta+s');
  await expectAccessible(designer, 'a deleted file', '[role=dialog]');
  expect(existsSync(copy.path)).toBe(false);
  copy.git('checkout', file);
  await expect.poll(copy.read).toContain('name: ber');

  const whole = copy.read();
  rmSync(copy.path);
  await state(designer, 'gone').click();
  await dialog.getByRole('button', namedBy('app:diskGone.create')).click();
  await expect(state(designer, 'saved')).toBeVisible();
  expect(copy.read()).toBe(whole);
});

test('an edit that would lose a comment waits in the browser, and an agent gets an error', async ({
  copy,
  page,
}) => {
  const commented = copy.committed.replace(/members: \[[^,]*,/, '$& # active\n     ');
  copy.write(commented);
  const reason = /line \d+: this comment .* would be lost/;
  const agent = await connectAgent(copy.folder);
  try {
    const answer = await agent.call('design', { file, remove: ['lb-2'] });
    expect(answer).toMatchObject({ isError: true, text: expect.stringMatching(reason) });
  } finally {
    await agent.client.close();
  }

  const designer = await open(copy, page);
  const dialog = page.getByRole('dialog');
  await designer.canvas.shape('host', 'lb-2').getByText('lb-2').first().click();
  await page.keyboard.press('Delete');
  await expect(dialog).toContainText(reason);
  await expect(dialog.getByRole('button', namedBy('app:diskChanged.mine'))).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(state(designer, 'refused')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+s');
  await expect(dialog).toContainText(reason);
  await page.reload();
  await expect(dialog).toContainText(reason);
  expect(copy.read()).toBe(commented);

  copy.write(copy.committed.replace(/members: \[/, '# active first\n    $&'));
  await expect.poll(copy.read).not.toContain('name: lb-2');
  expect(copy.read()).toContain('# active first');
  await expect(dialog).toBeHidden();
  await expect(state(designer, 'refused')).toBeHidden();
});

test('edits that never reached the file are there when it is opened again', async ({
  copy,
  page,
  context,
}) => {
  const first = await open(copy, page);
  await first.judged();
  await copy.stop();
  await expect(state(first, 'closed')).toBeVisible();
  await first.rename('offline');
  await state(first, 'closed').click();
  await expect(page.getByRole('dialog')).toContainText(label('app:diskClosed'));
  await page.close();

  copy.replace('name: zone-b', 'name: muc');
  const old = copy.url;
  await copy.start();
  const designer = await open(copy, await context.newPage());
  await designer.changes.decide('accept', 'muc');
  await expect.poll(copy.read).toMatch(/name: offline[^]*name: muc/);

  // Both change the same name: the user chooses, and the other state becomes a version.
  await copy.stop();
  await expect(state(designer, 'closed')).toBeVisible();
  await designer.rename('mine');
  copy.replace('name: offline', 'name: theirs');
  await copy.start();
  await Promise.all([designer.page.waitForEvent('load'), designer.page.goto(copy.url)]);
  await expect(state(designer, 'changed')).toBeAttached();
  expect(copy.read()).toContain('name: theirs');
  await designer.page.getByRole('button', namedBy('app:diskChanged.theirs')).click();
  await expect(designer.designName).toHaveText('theirs');
  await expect(designer.changes.rows).toHaveText([/mine.*theirs/]);

  // An address from the browser's history does not disconnect the page.
  await Promise.all([designer.page.waitForEvent('load'), designer.page.goto(old)]);
  await expect(state(designer, 'saved')).toBeVisible();
  await designer.rename('still saved');
  await expect.poll(copy.read).toContain('name: still saved');
});

test('a narrow page says that an edit has not reached the file', async ({ copy, page }) => {
  const designer = await open(copy, page);
  await page.setViewportSize({ width: 500, height: 800 });
  await expect(designer.saveState).toBeHidden();
  rmSync(copy.path);
  await designer.rename('waiting');
  await expect(designer.toast(file)).toContainText('so they are kept in this browser');
});

test('a draft outlasts a change of the file, and the browser asks before it leaves the file old', async ({
  copy,
  page,
}) => {
  copy.write(`${copy.read()}notes: [{ id: n1, 'on': host-master-2, text: "one\\ntwo" }]\n`);
  const designer = await open(copy, page);
  const { canvas, inspector } = designer;
  await canvas.select(canvas.shape('host', 'master-2'));
  const note = inspector.root.locator('textarea');
  await note.fill('first\nsecond');
  await expect(designer.undoButton()).toBeDisabled();
  await note.press('Escape');
  await expect.poll(copy.read).toContain('second');

  const name = inspector.text('host.name');
  await name.fill('mine');
  copy.replace('name: zone-b', 'name: muc');
  await expect(designer.toast(`Another program changed ${file}`)).toBeVisible();
  await name.press('Enter');
  await expect.poll(copy.read).toMatch(/name: muc[^]*name: mine/);

  await expect(state(designer, 'saved')).toBeVisible();
  await name.fill('closing');
  const asked = page.waitForEvent('dialog');
  await page.close({ runBeforeUnload: true });
  await (await asked).dismiss();
  await expect.poll(copy.read).toContain('name: closing');
});
