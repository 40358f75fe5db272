import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel } from '../../support/labels.ts';
import { bytesOf } from '../../support/pages/designer-page.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';

test('the downtime opens its causes, which lead to the canvas and to “What if”', async ({
  unopened: designer,
}) => {
  const { analysis, canvas, page, simulation } = designer;
  await designer.startFrom('stacked-3-zones');
  await page.locator('[data-action=toggle-simulation]').click();
  await expect(page.getByTestId(testIds.answer)).toContainText('During a zone outage');
  await page.getByTestId(testIds.downtime).click();
  const downtime = page.getByRole('heading', { name: /of downtime a year/ });
  await expect(analysis.causes.getByRole('row')).toHaveCount(6);
  const before = await downtime.textContent();

  await analysis.unfold();
  const host = analysis.root.getByRole('spinbutton', { name: 'Host' });
  await designer.inspector.enter(host, '101');
  await expect(host).toHaveAccessibleDescription(/\b100\b/);
  await designer.inspector.enter(host, '98');
  await expect(downtime).not.toHaveText(before ?? '');
  await expect(analysis.causes.getByRole('row').nth(1)).toContainText('two masters');
  await designer.undoButton().click();
  await expect(downtime).toHaveText(before ?? '');

  const download = page.waitForEvent('download');
  await page.getByRole('button', namedBy('analysis:csv')).click();
  expect((await bytesOf(await download)).toString()).toContain('keepalived');

  const pair = analysis.causes.getByRole('button', { name: 'zone-a + master-2' });
  const zone = canvas.shape('zone', 'zone-a');
  await pair.hover();
  await expect(zone).toHaveAccessibleName(partOfLabel('canvas:simulation.why.failed'));
  await page.mouse.move(0, 0);
  await expect(zone).not.toHaveAccessibleName(partOfLabel('canvas:simulation.why.failed'));
  await pair.click();
  await expect(simulation.headline).toHaveText('The API goes down');
  await expect(simulation.sentence).toHaveText('zone-a and master-2 are lost.');
});

test('the change that helps most is shown on the canvas, and is one step', async ({
  unopened: designer,
}) => {
  const { analysis, canvas, verdict } = designer;
  await designer.startFrom('bad-two-zones-2-1');
  const saved = await designer.topology();
  await designer.openPanel('analysis');
  await expect(analysis.root).toContainText('A single failure can take the API down.');
  await analysis.apply.hover();
  await expect(canvas.root.locator('div[data-mark=added]').first()).toBeVisible();
  await analysis.apply.click();
  await expect(verdict.survives('zone')).toBeVisible();
  await designer.undoButton().click();
  await expect.poll(() => designer.topology()).toEqual(saved);
});
