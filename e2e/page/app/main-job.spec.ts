import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import {
  buttonNamed,
  cards,
  drawAndExport,
  mouseOf,
  type PaletteCard,
} from '../../support/main-job.ts';
import { placedIn } from '../../support/pages/canvas.ts';

test.describe('with a mouse', () => {
  test.use({ preloads: true });

  test('external etcd takes as many actions as stacked etcd', async ({ designer }) => {
    await drawAndExport(designer, mouseOf(designer), 'On its own hosts');
  });
});

test.describe('on a phone', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    preloads: true,
  });
  test('a finger takes as many actions', async ({ designer }) => {
    const add = (card: PaletteCard) => designer.canvas.paletteEntry(card).tap();
    await drawAndExport(designer, { add, press: (each) => each.tap() }, 'On the masters');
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
      if (asksFront)
        await designer.page.getByRole('button', { name: /Recommended|Common choice/ }).click();
      await expect(verdict.root).not.toHaveText(before, { useInnerText: true });
    }
    await expect(verdict.sentence).toHaveText(/^Survives the loss of any one host( or zone)?$/);
  });
}

test('zones after hosts take their share, and leave the hosts that the user placed', async ({
  designer,
}) => {
  const { page, canvas, verdict } = designer;
  for (const card of cards) await canvas.paletteEntry(card).click();
  await buttonNamed(page, 'On the masters').click();
  const dropZone = () => canvas.dropFromPalette('zone', { x: 1250, y: 400 });
  await dropZone();
  await expect(designer.toast('All 5 hosts moved to zone-a.')).toBeVisible();
  await canvas.carryFromPalette('zone', { x: 1250, y: 400 });
  await expect(verdict.root).toContainText('lb-2 and master-2 move to zone-b');
  await page.mouse.up();
  await buttonNamed(page, 'Move back').click();
  await expect(canvas.shape('host', 'master-2')).toHaveAccessibleName(placedIn('zone', 'zone-a'));
  await designer.undoButton().click();
  await expect(buttonNamed(page, 'Move master-3 to a new zone')).toBeVisible();
  await dropZone();
  await expect(designer.toast('master-3 moved to zone-c.')).toBeVisible();
  await buttonNamed(page, 'Yes to both').click();
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or zone');
});
