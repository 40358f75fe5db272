import type { Page } from '@playwright/test';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('mermaid');
  await designer.mermaid.show('load-balancing');
});

/** Puts the cursor at the end of the line that holds some text. */
async function atEndOf(designer: DesignerPage, text: string): Promise<void> {
  await designer.mermaid.text.locator('.cm-line', { hasText: text }).first().click();
  await designer.page.keyboard.press('End');
}

async function undo(page: Page): Promise<void> {
  await page.keyboard.press('ControlOrMeta+z');
}

test('typed edits are drawn, previewed, and applied as one step', async ({
  unopened: designer,
}) => {
  const { mermaid, canvas, page } = designer;
  const before = await designer.topology();
  await atEndOf(designer, 'master-3(master-3)');
  for (const _ of '):::master') await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('-new');
  await page.keyboard.press('End');
  await page.keyboard.type('\nm9(master-9)');
  // The arrow to the masters' frame also connects the new master.
  await expect(mermaid.state).toHaveText(
    'Your text renames master-3 to master-3-new and makes 2 more changes.',
  );
  await expect(canvas.root).toContainText('master-9');
  await expect.poll(() => mermaid.svg()).toContain('master-9');
  expect(await mermaid.svg()).toContain('· Load balancing');
  await expect(designer.undoButton()).toBeDisabled();
  expect(await mermaid.copy()).toContain('m9(master-9)');
  expect(await mermaid.copied()).not.toContain('Survives');

  await mermaid.decide('apply');
  await expect(canvas.shape('control-plane', 'master-9')).toBeVisible();
  await expect(mermaid.state).toHaveCount(0);
  await expect(mermaid.text).toContainText('(master-9)');

  await atEndOf(designer, 'master-3-new(master-3-new)');
  await undo(page);
  await expect(mermaid.text).not.toContainText('master-9');
  expect(await designer.topology()).toEqual(before);
  await mermaid.text.focus();
  await page.keyboard.press('Tab');
  await expect(mermaid.text).not.toBeFocused();
  await mermaid.text.focus();
  await page.keyboard.press('Escape');
  await expect(mermaid.text).not.toBeFocused();
});

test('an error is located, and what cannot be applied is reported and runs nothing', async ({
  unopened: designer,
}) => {
  const { mermaid, canvas, page } = designer;
  const shapes = await canvas.shapes('control-plane').count();
  const lines = (await mermaid.copy()).split('\n');
  const line = lines.findIndex((each) => each.includes('master-3(master-3)')) + 2;
  await atEndOf(designer, 'master-3(master-3)');
  // In one piece, so that it is one step to undo on a slow computer too.
  await page.keyboard.insertText('\nm1 --> [[[');
  await expect(mermaid.state).toContainText(`Line ${line}: `);
  await expect(mermaid.text.locator('.cm-marker')).toBeVisible();
  expect(await canvas.shapes('control-plane').count()).toBe(shapes);
  await expect(mermaid.picture).toBeVisible();
  await undo(page);
  await expect(mermaid.state).toHaveCount(0);

  // Outside the frames, which would give each shape a role.
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText(
    '\nthing\nclick m1 href "javascript:document.title=1"\nx["<img src=x onerror=document.title=1>"]',
  );
  const told = mermaid.root.getByRole('list', namedBy('mermaid:notTaken'));
  await expect(told).toContainText('thing');
  await expect.poll(() => mermaid.svg()).toContain('thing');
  expect(await mermaid.svg()).not.toMatch(/javascript|onerror|<img/);
  expect(await page.title()).not.toBe('1');
});

test('edits on the canvas and in the text both count', async ({ unopened: designer }) => {
  const { mermaid, canvas, page } = designer;
  await atEndOf(designer, 'master-3(master-3)');
  await page.keyboard.type('\nm9(master-9)');
  await page.keyboard.press('Escape');
  await designer.openPanel('problems');
  await canvas.rename(canvas.shape('load-balancer', 'lb-1'), 'edge-proxy');
  await designer.openPanel('mermaid');
  await expect(mermaid.text).toContainText('m9(master-9)');
  await mermaid.decide('apply');
  await expect(mermaid.text).toContainText('edge-proxy');
  await expect(mermaid.text).toContainText('(master-9)');

  await atEndOf(designer, 'master-3(master-3)');
  await page.keyboard.type('\nm8(master-8)');
  await mermaid.decide('discard');
  await expect(mermaid.text).not.toContainText('master-8');
  await expect(canvas.root).not.toContainText('master-8');

  await test.step('a new design closes the panel, which would cover the templates', async () => {
    await designer.press('new-design');
    await expect(designer.mermaid.text).toBeHidden();
  });
});

test('the browser asks before it closes an unapplied text, whose typed line stays in view', async ({
  unopened: designer,
}) => {
  const { mermaid, page } = designer;
  const asks = (): Promise<boolean> =>
    page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await expect.poll(asks).toBe(false);
  await atEndOf(designer, 'master-3(master-3)');
  await page.keyboard.type(' ');
  expect(await asks()).toBe(true);
  await page.keyboard.press('Backspace');
  await expect(mermaid.text).toBeFocused();
  expect(await asks()).toBe(false);

  await test.step('the typed line stays in view', async () => {
    await mermaid.text.locator('.cm-line').first().click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('\nm9(master-9)');
    await expect(mermaid.state).toContainText('master-9');
    await expect(mermaid.text.locator('.cm-line', { hasText: 'm9(master-9)' })).toBeInViewport();
  });
});
