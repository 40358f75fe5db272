import { explainScenarioSteps } from '../../../src/verdict/analysis/scenario/explain-scenario.ts';
import { failureHeadlineOf } from '../../../src/verdict/analysis/scenario/tell-failure.ts';
import { partId } from '../../../src/design/model/ids.ts';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import type { Message } from '../../../src/design/model/message.ts';
import { stackedThreeZones } from '../../../src/design/model/templates/stacked-3-zones.ts';
import type { ScenarioStep } from '../../../src/design/model/topology.ts';
import { describeScenarioStep } from '../../../src/page/store/describe-step.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel, type Data, type KeyIn } from '../../support/labels.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';

const index = indexTopology(stackedThreeZones.build());

/** A step in words, as in menus and in the strip above the canvas. */
function told(action: ScenarioStep['action'], ...targets: readonly string[]): Message {
  return describeScenarioStep(index, { action, targets: [...targets] });
}

/** What is lost after some failures. */
function outcomeOf(...targets: readonly string[]): string {
  const steps = targets.map((id): ScenarioStep => ({ action: 'fail', targets: [id] }));
  const report = [...explainScenarioSteps(index, steps)].at(-1);
  const told = report && failureHeadlineOf(index, { scenario: { failed: targets }, report });
  if (told === undefined) throw new Error('Nothing has failed.');
  return label(told.what);
}

/** Matches the accessible name of a shape with a state in the simulation. */
const state = (key: KeyIn<'canvas:simulation.'>, data?: Data): RegExp =>
  partOfLabel(`canvas:simulation.${key}`, data);

/** Id of the link between two elements. */
function linkOf(from: string, to: string): string {
  const { links } = index.topology;
  return links.find((each) => each.from === from && each.to === to)?.id ?? '';
}

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
});

test('one click asks what happens without a zone, another one adds a master', async ({
  unopened: designer,
}) => {
  const { canvas, simulation, page } = designer;
  const heard = page.locator('span[aria-live="polite"]');
  await canvas.shape('zone', 'zone-a').click({ button: 'right', position: { x: 8, y: 8 } });
  await page.getByRole('menuitem', namedBy('canvas:menu.whatIf', { name: 'zone-a' })).click();
  await expect(simulation.sentence).toHaveText(outcomeOf('zone-a'));
  await expect(simulation.headline).toHaveText('The API stays up');
  await expect(heard).toContainText(`The API stays up. ${outcomeOf('zone-a')}`);
  await expect(simulation.times).toContainText(partOfLabel('simulation:seconds', { after: 10 }));
  await expect(canvas.shape('zone', 'zone-a')).toHaveAccessibleName(state('why.failed'));
  await expect(canvas.shape('control-plane', 'master-1')).toHaveAccessibleName(
    state('why.above', { about: 'zone-a' }),
  );
  await expect(canvas.shape('load-balancer', 'lb-1')).toHaveAccessibleName(
    state('lost', { names: 'api-vip' }),
  );
  await expect(canvas.shape('load-balancer', 'lb-2')).toHaveAccessibleName(state('took'));

  await simulation.fail(canvas.shape('host', 'master-2'));
  await expect(simulation.answer).toHaveAttribute('data-api', 'unavailable');
  await expect(simulation.sentence).toHaveText(outcomeOf('zone-a', 'host-master-2'));
  await expect(canvas.shape('control-plane', 'master-3')).toHaveAccessibleName(
    state('unusable', { reason: label('canvas:simulation.why.quorum') }),
  );
  await page.keyboard.press('Control+z');
  await expect(simulation.sentence).toHaveText(outcomeOf('zone-a'));
  await page.keyboard.press('Control+Shift+z');
  await expect(simulation.answer).toHaveAttribute('data-api', 'unavailable');

  // A chip replaces the other failures. With Shift, it adds one.
  await simulation.ask('zone-b');
  await expect(simulation.sentence).toHaveText(outcomeOf('zone-b'));
  await simulation.ask('zone-c', 'Shift');
  await expect(simulation.sentence).toHaveText(outcomeOf('zone-b', 'zone-c'));
  await simulation.press('reset');
  await expect(simulation.answer).toHaveAttribute('data-api', 'available');
  await expect(canvas.shape('zone', 'zone-b')).not.toHaveAccessibleName(state('why.failed'));
  await simulation.leave();
});

test('every point of a card fails its host, and its menu stops one role', async ({
  unopened: designer,
}) => {
  const { canvas, simulation, page } = designer;
  const host = canvas.shape('host', 'master-1');
  await simulation.begin();
  await expect(simulation.answer).toContainText(label('simulation:single'));
  for (const share of [0.1, 0.3, 0.5, 0.7, 0.9]) {
    await host.hover({ position: { x: 14, y: 5 } });
    const { x, y, width, height } = (await host.boundingBox())!;
    await page.mouse.click(x + width / 2, y + height * share);
    await expect(simulation.sentence).toHaveText('master-1 is lost.');
    await page.keyboard.press('Control+z');
    await expect(simulation.headline).toHaveText(label('simulation:begin'));
  }

  await simulation.choose(host);
  await expect(page.getByRole('menuitem', { name: /^Fail/ })).toHaveText([
    'Fail host master-1',
    'Fail API server on master-1',
    'Fail etcd member on master-1',
  ]);
  await page.getByRole('menuitem', { name: 'Fail etcd member on master-1' }).click();
  await expect(simulation.sentence).toHaveText('etcd member on master-1 is lost.');
  await simulation.answer.getByRole('button', namedBy('simulation:present')).click();
  await expect(page.getByTestId(testIds.presentation)).toContainText(
    'etcd member on master-1 is lost.',
  );
});

test('the command palette answers “fail …”, and the answer becomes a slide', async ({
  unopened: designer,
}) => {
  const { simulation, page } = designer;
  await page.keyboard.press('Control+k');
  await page.keyboard.type('fail zone-b');
  await page.getByRole('option', { name: 'zone-b' }).first().waitFor();
  await page.keyboard.press('Enter');
  await expect(simulation.sentence).toHaveText(outcomeOf('zone-b'));
  await simulation.answer.getByRole('button', namedBy('simulation:present')).click();
  const slide = page.getByTestId(testIds.presentation);
  await expect(slide.getByRole('heading', { name: 'The API stays up' })).toBeVisible();
  await expect(slide).toContainText(outcomeOf('zone-b'));
  await page.keyboard.press('Escape');
  await simulation.answer.getByRole('button', namedBy('simulation:copyPicture')).click();
  await expect
    .poll(() =>
      page.evaluate(async () => (await navigator.clipboard.read()).flatMap(({ types }) => types)),
    )
    .toContain('image/png');
});

test('a button brings back the timeline that Problems covers, and a chip cuts a link', async ({
  unopened: designer,
}) => {
  const { simulation } = designer;
  await designer.openPanel('problems');
  await simulation.begin();
  await simulation.ask('zone-a');
  await expect(simulation.times).toBeHidden();
  await simulation.answer.getByRole('button', { name: label('simulation:showTimes') }).click();
  await expect(simulation.times).toBeVisible();

  await test.step('one click cuts the worst link, and a second one restores it', async () => {
    const name = 'Link zone-a – zone-b';
    await simulation.ask(name);
    await expect(simulation.sentence).toHaveText('The link between zone-a and zone-b is cut.');
    await expect(simulation.answer).toContainText('no traffic is rerouted through zone-c');
    await expect(simulation.times.getByRole('heading')).toHaveText(
      ['a', 'b', 'c'].map((zone) => `From zone-${zone}`),
    );
    await expect(simulation.times).toContainText('a health-checked DNS name');
    await expect(simulation.strip.getByRole('button', { pressed: true })).toHaveText(name);
    await simulation.ask(name);
    await expect(simulation.answer).toHaveAttribute('data-api', 'available');
  });
});

test('zones are isolated until they are reconnected, and processes and links fail', async ({
  unopened: designer,
}) => {
  const { canvas, simulation, page } = designer;
  const zone = canvas.shape('zone', 'zone-a');
  await simulation.begin();
  await simulation.choose(zone, told('cut', 'zone-a'));
  await expect(zone).toHaveAccessibleName(state('cutOff'));
  await expect(canvas.shape('control-plane', 'master-1')).toHaveAccessibleName(state('why.quorum'));
  await expect(canvas.shape('control-plane', 'master-2')).not.toHaveAccessibleName(
    state('unusable'),
  );
  await expect(simulation.times.getByRole('heading')).toHaveCount(2);
  await simulation.choose(zone, told('join', 'zone-a'));
  await expect(simulation.answer).toHaveAttribute('data-api', 'available');

  // From one place only: the second is pressed.
  await simulation.choose(zone, 'canvas:simulation.cutFromWhat');
  await expect(simulation.answer).toContainText(partOfLabel('simulation:chooseCut'));
  await simulation.fail(canvas.shape('zone', 'zone-b'));
  await expect(zone).toHaveAccessibleName(state('cutFrom', { names: 'zone-b' }));
  await simulation.leave();

  await test.step('processes and links fail by menu, and links also by click', async () => {
    const balancer = canvas.shape('load-balancer', 'lb-1');
    const failsLink = told('fail', linkOf('lb-1', 'master-1'));
    await simulation.begin();
    await simulation.choose(
      balancer,
      'canvas:simulation.programs',
      told('fail', partId('lb-1', 'keepalived')),
    );
    await expect(balancer).toHaveAccessibleName(state('why.processes', { about: 'keepalived' }));
    await expect(canvas.shape('load-balancer', 'lb-2')).toHaveAccessibleName(
      state('holds', { names: 'api-vip' }),
    );
    await simulation.choose(
      canvas.shape('control-plane', 'master-1'),
      'canvas:simulation.programs',
      told('fail', partId('master-1', 'kube-scheduler')),
    );
    await expect(canvas.shape('control-plane', 'master-1')).toHaveAccessibleName(
      state('why.processes', { about: 'kube-scheduler' }),
    );
    await simulation.choose(balancer, 'canvas:simulation.links', failsLink);
    // Both load balancers share the line to this master.
    await canvas.selectLink('lb-2', 'master-3');
    await expect(simulation.sentence).toContainText('lb-2');
    await page.keyboard.press('Control+z');
    await page.keyboard.press('Control+z');
    await expect(simulation.sentence).not.toContainText('lb-2');
  });
});

test('a scenario is saved, survives a reload, is renamed, opened and deleted', async ({
  unopened: designer,
}) => {
  const { canvas, simulation, page } = designer;
  await simulation.begin();
  await simulation.fail(canvas.shape('zone', 'zone-a'));
  await simulation.fail(canvas.shape('host', 'master-2'));
  await simulation.saveAs('Zone and <b>master</b>');
  const { scenarios } = await designer.topology();
  expect(scenarios).toEqual([
    expect.objectContaining({
      name: 'Zone and <b>master</b>',
      steps: [
        expect.objectContaining({ action: 'fail' }),
        expect.objectContaining({ action: 'fail' }),
      ],
    }),
  ]);
  await designer.saved();

  await designer.reload();
  await simulation.begin();
  let dialog = await simulation.openSaved();
  const row = dialog.getByRole('listitem');
  await expect(row).toContainText('zone-a and master-2 are lost: the API goes down');
  await row.getByRole('button', namedBy('simulation:renameIt')).click();
  await dialog.getByRole('textbox', namedBy('simulation:name')).fill('Zone and master');
  await page.keyboard.press('Enter');
  await dialog
    .getByRole('button', namedBy('simulation:loadIt', { name: 'Zone and master' }))
    .click();
  await expect(dialog).toBeHidden();
  await expect(simulation.answer).toHaveAttribute('data-api', 'unavailable');
  await page.keyboard.press('Control+z');
  await expect(simulation.sentence).toContainText(outcomeOf('zone-a'));

  dialog = await simulation.openSaved();
  await dialog
    .getByRole('button', namedBy('simulation:removeIt', { name: 'Zone and master' }))
    .click();
  await expect(dialog).toContainText(partOfLabel('simulation:noneSaved'));
  await page.keyboard.press('Escape');
  await simulation.leave();
  await designer.undoButton(/Zone and master/).click();
  expect((await designer.topology()).scenarios).toHaveLength(1);
});

test('a simulation works by keyboard alone, and edits nothing', async ({ unopened: designer }) => {
  const { canvas, simulation, page } = designer;
  await page.keyboard.press('Shift+W');
  const host = canvas.shape('host', 'master-1');
  const master = canvas.shape('control-plane', 'master-1');
  await master.focus();
  await page.keyboard.press('x');
  await expect(host).toHaveAccessibleName(state('why.failed'));
  await expect(master).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(host).not.toHaveAccessibleName(state('why.failed'));
  await page.keyboard.press('Space');
  await expect(host).toHaveAccessibleName(state('why.failed'));
  await page.keyboard.press('Control+z');
  await expect(host).not.toHaveAccessibleName(state('why.failed'));

  await page.keyboard.press('Shift+F10');
  await expect(page.getByRole('menuitem', { name: 'Fail host master-1' })).toBeFocused();
  await page.getByRole('menuitem', { name: 'Fail API server on master-1' }).press('Enter');
  await expect(simulation.sentence).toHaveText('API server on master-1 is lost.');
  await expect(master).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(simulation.headline).toHaveText(label('simulation:begin'));

  const zone = canvas.shape('zone', 'zone-c');
  await zone.focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', namedBy('canvas:simulation.cutFromWhat')).press('Enter');
  await canvas.shape('zone', 'zone-b').focus();
  await page.keyboard.press('Enter');
  await expect(zone).toHaveAccessibleName(state('cutFrom', { names: 'zone-b' }));

  await simulation.strip.getByRole('button', { name: 'zone-a', exact: true }).press('Enter');
  await expect(zone).not.toHaveAccessibleName(state('cutFrom'));
  await zone.focus();
  await page.keyboard.press('Escape');
  await expect(simulation.strip).toBeHidden();

  await test.step('the design cannot be edited, and Escape ends the simulation', async () => {
    const before = await designer.saveFile();
    await page.keyboard.press('Shift+W');
    await expect(simulation.strip).toBeVisible();
    await canvas.drag(canvas.shape('host', 'worker-1'), { x: 40, y: 40 });
    await canvas.shape('host', 'worker-2').focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Delete');
    await expect(canvas.paletteEntry('host')).toHaveCount(0);
    await expect(canvas.shapes('host')).toHaveCount(8);
    // With a modifier a press selects: Escape gives that up first.
    await simulation.select(canvas.shape('host', 'worker-3'));
    await expect(canvas.shape('host', 'worker-3')).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.press('Escape');
    await expect(canvas.shape('host', 'worker-3')).toHaveAttribute('aria-selected', 'false');
    await expect(simulation.strip).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(simulation.strip).toBeHidden();
    expect(await designer.saveFile()).toEqual(before);
  });
});
