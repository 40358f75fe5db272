import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel } from '../../support/labels.ts';
import { placedIn } from '../../support/pages/canvas.ts';

test('with your own load balancer, the load balancers become devices', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, page, verdict } = designer;
  await designer.startFrom('stacked-3-zones');
  const before = await designer.topology();
  await canvas.select(canvas.shape('vip', 'api-vip'));

  await inspector.changeFront();
  await expect(designer.frontChoice('external')).toContainText('Turns lb-1, lb-2 into devices');
  await designer.chooseBalancerOf('external');
  // The template's VLAN counts for the devices too, until the user says otherwise.
  await page.getByTestId(testIds.verdictNeeds).click();
  await page.getByRole('menuitem', { name: 'By BGP' }).click();
  await expect(verdict.survives('zone')).toBeVisible();
  const { hosts, endpoints } = await designer.topology();
  expect(hosts).toHaveLength(before.hosts.length - 2);
  expect(endpoints).toMatchObject([{ devices: [{ name: 'lb-1' }, { name: 'lb-2' }] }]);

  const count = (how: 'oneMore' | 'oneLess'): Promise<void> =>
    canvas.root
      .getByRole('button', namedBy(`canvas:count.${how}`, { name: 'Load balancers' }))
      .click();
  await count('oneMore');
  await expect(canvas.shape('host', 'lb-3')).toBeVisible();
  await count('oneLess');
  await expect(canvas.shape('host', 'lb-3')).toHaveCount(0);
  // Ends the preview of the counter, which moves the cards.
  await page.mouse.move(0, 0);

  const device = canvas.shape('host', 'lb-2');
  await canvas.select(device);
  await expect(inspector.root).toContainText('If lb-2 is lost, the API stays up.');
  await page.keyboard.press('ControlOrMeta+d');
  await expect(canvas.shape('host', 'lb-3')).toHaveAccessibleName(placedIn('zone', 'zone-b'));
  await expect(canvas.shape('host', 'lb-3')).toHaveAttribute('aria-selected', 'true');
  await designer.undoButton().click();
  await expect(canvas.shape('host', 'lb-3')).toHaveCount(0);
  await canvas.drag(device, await canvas.headOf(canvas.shape('host', 'lb-1')));
  await expect(verdict.sentence).toContainText('zone-a');
  await designer.undoButton().click();

  await canvas.select(device);
  await inspector.root.getByRole('button', namedBy('inspector:showIt')).click();
  await expect(device).toHaveAccessibleName(partOfLabel('canvas:simulation.why.failed'));
});
