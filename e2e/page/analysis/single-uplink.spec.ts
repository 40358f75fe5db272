import { twoRoomsWith } from '../../../src/testing/designs/remote-dependencies.ts';
import { expect, test } from '../../support/fixtures.ts';

test('a site behind a lost room is unreachable, and the repair adds a second link', async ({
  unopened: designer,
}) => {
  const { page, canvas, simulation, verdict } = designer;
  await designer.startWith(twoRoomsWith({ through: { office: 'a' } }));
  await expect(verdict.sentence).toContainText('the only uplink from office goes through a');

  await simulation.begin();
  await simulation.ask('a');
  await expect(simulation.sentence).toContainText('office is still running but unreachable');
  await expect(canvas.shape('zone', 'office')).toContainText('unreachable');
  await simulation.leave();

  await page.getByRole('button', { name: 'Add a link from office to b' }).first().click();
  await expect(verdict.sentence).toHaveText(/^Survives/);
});
