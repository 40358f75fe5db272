import type { Locator, Page } from '@playwright/test';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { expect, test } from '../support/fixtures.ts';
import { placedIn } from '../support/pages/canvas.ts';
import { DesignerPage, bytesOf } from '../support/pages/designer-page.ts';
import { readZip } from '../support/zip.ts';

// From an empty page to the verdict, to Mermaid and to the zip. Each call of `act` is one action.

const cards = [
  'load-balancer',
  'load-balancer',
  'control-plane',
  'control-plane',
  'control-plane',
] as const;
type Card = (typeof cards)[number];

interface Hand {
  readonly add: (card: Card) => Promise<void>;
  readonly press: (button: Locator) => Promise<void>;
}

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

async function doMainJob(
  designer: DesignerPage,
  { add, press }: Hand,
  etcd: string,
): Promise<void> {
  const { page, verdict, canvas } = designer;
  for (const card of cards) {
    await add(card);
    await designer.judged();
    await expect(verdict.root.getByTestId(testIds.nextStep)).toContainText('Next: ');
    await expect(verdict.counts).toHaveText('Problems');
    await expect(designer.view.or(designer.inspector.root)).toHaveCount(0);
  }
  await press(button(page, etcd));
  await expect(verdict.sentence).toHaveText('Survives any one host');
  await expect(canvas.shape('vip', 'api-vip')).toBeAttached();
  await expect(verdict.counts).toHaveText('Problems');

  await press(page.locator('[data-action=show-mermaid]'));
  await expect(designer.mermaid.picture).toBeVisible();
  await press(button(page, 'Copy'));
  await expect(button(page, 'Copied')).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text).toMatch(/^flowchart [^]*master-1[^]*api-vip/);
  expect(text).not.toContain('%% quorate');

  await press(page.locator('[data-action=show-files]'));
  await expect(designer.files.state).toContainText('A draft');
  const download = page.waitForEvent('download');
  await press(button(page, 'Download as a draft'));
  const zip = await download;
  const title = etcd === 'On the masters' ? 'Three-masters' : 'Three-masters-with-external-etcd';
  expect(zip.suggestedFilename()).toBe(`${title}-configs-draft.zip`);
  const files = [...readZip(await bytesOf(zip))];
  const haproxy = files.find(([path]) => path.endsWith('lb-2/etc/haproxy/haproxy.cfg'));
  expect(haproxy?.[1].text).toMatch(/server master-3 192\.0\.2\./);
}

for (const etcd of ['On the masters', 'On its own hosts']) {
  test(`with the mouse, green takes 6 actions, Mermaid 2 and the zip 2: etcd ${etcd.toLowerCase()}`, async ({
    designer,
  }) => {
    const add = (card: Card) => designer.canvas.dropFromPalette(card, { x: 900, y: 120 });
    await doMainJob(designer, { add, press: (each) => each.click() }, etcd);
  });
}

test('the keyboard takes as many actions', async ({ designer }) => {
  const { page, canvas } = designer;
  // Only the Tab key moves the focus, so each button must be reachable with it.
  const press = async (target: Locator): Promise<void> => {
    await expect(target).toBeEnabled();
    for (let left = 80; left > 0; left -= 1) {
      if (await target.evaluate((element) => element === document.activeElement)) break;
      await page.keyboard.press('Shift+Tab');
    }
    await expect(target).toBeFocused();
    await page.keyboard.press('Enter');
  };
  await doMainJob(
    designer,
    { add: (card) => press(canvas.paletteEntry(card)), press },
    'On the masters',
  );
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test('a finger takes as many actions', async ({ designer }) => {
    const add = (card: Card) => designer.canvas.paletteEntry(card).tap();
    await doMainJob(designer, { add, press: (each) => each.tap() }, 'On the masters');
  });
});

const orders = [
  ['control-plane', 'zone', 'etcd', 'zone'],
  ['etcd', 'vip', 'worker', 'load-balancer', 'control-plane', 'control-plane'],
  ['zone', 'zone', 'load-balancer', 'control-plane', 'load-balancer', 'etcd', 'etcd'],
] as const;

for (const order of orders) {
  test(`the main button leads to green after ${order.join(', ')}`, async ({ designer }) => {
    const { canvas, verdict } = designer;
    for (const entry of order) await canvas.dropFromPalette(entry, { x: 1000, y: 60 });
    for (let clicks = 0; clicks < 8; clicks += 1) {
      await designer.judged();
      const step = verdict.root.getByTestId(testIds.step).first();
      if (!(await step.isVisible())) break;
      const before = await verdict.root.innerText();
      const asksFront = /clients reach the API/.test(before);
      await step.click();
      if (asksFront) await designer.page.getByRole('button', { name: /Recommended/ }).click();
      await expect(verdict.root).not.toHaveText(before, { useInnerText: true });
    }
    await expect(verdict.sentence).toHaveText(/^Survives any one host( or zone)?$/);
  });
}

test('zones after hosts take their share, and leave the hosts that the user placed', async ({
  designer,
}) => {
  const { page, canvas, verdict } = designer;
  for (const card of cards) await canvas.paletteEntry(card).click();
  await button(page, 'On the masters').click();
  const dropZone = () => canvas.dropFromPalette('zone', { x: 1250, y: 400 });
  await dropZone();
  await expect(designer.toast('zone-a holds all 5 hosts.')).toBeVisible();
  await canvas.carryFromPalette('zone', { x: 1250, y: 400 });
  await expect(verdict.root).toContainText('lb-2 and master-2 move to zone-b');
  await page.mouse.up();
  await button(page, 'Leave it empty').click();
  await expect(canvas.shape('host', 'master-2')).toHaveAccessibleName(placedIn('zone', 'zone-a'));
  await designer.undoButton().click();
  await expect(button(page, 'Move master-3 to a new zone')).toBeVisible();
  await dropZone();
  await expect(designer.toast('master-3 moved to zone-c.')).toBeVisible();
  await button(page, 'It can').click();
  await expect(verdict.sentence).toHaveText('Survives any one host or zone');
});
