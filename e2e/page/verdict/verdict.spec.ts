import { withOneRegion } from '../../../src/testing/designs/one-region.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { designOfTemplate } from '../../support/pages/designer-page.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel, wholeLabel } from '../../support/labels.ts';

const twoZones = 'bad-two-zones-2-1';

test('the verdict names the larger of two zones, and changes after a fix', async ({
  unopened: designer,
}) => {
  const { verdict, canvas, inspector } = designer;
  await designer.startWith(withOneRegion(designOfTemplate(twoZones)));
  await expect(canvas.shapes('region')).toHaveCount(1);
  await expect(verdict.fails('zone-a')).toBeVisible();
  await verdict.sentence.click();
  await expect(canvas.shape('zone', 'zone-a')).toHaveAttribute('aria-selected', 'true');
  const cause = designer.problems.list.getByRole('listitem').first();
  await expect(cause).toContainText('zone-a');
  await expect(cause).toContainText(partOfLabel('problems:whatToDo'));
  await designer.press('show-problems');

  await canvas.press('fit-view');
  await canvas.dropInto('zone', 'region', 'region-1');
  await expect(canvas.shapes('zone')).toHaveCount(3);
  await canvas.select(canvas.shape('host', 'master-2'));
  await inspector.choose('host.failureDomain', { name: 'zone-c' });
  await expect(verdict.survives('zone')).toBeVisible();
});

test('a problem shows its elements, which have its severity', async ({ unopened: designer }) => {
  const { canvas, problems } = designer;
  await designer.startFrom(twoZones);
  await designer.openPanel('problems');
  await expect(canvas.shape('zone', 'zone-a')).toHaveAccessibleName(
    partOfLabel('canvas:aria.error'),
  );
  await expect(problems.of('failure-domain/zone-not-survived')).toHaveCount(1);
  await problems.show('failure-domain/zone-not-survived');
  await expect(canvas.shape('zone', 'zone-a')).toHaveAttribute('aria-selected', 'true');
  expect(await canvas.shows(canvas.shape('zone', 'zone-a'))).toBe(true);

  await problems.expand('failure-domain/zone-not-survived');
  const row = problems.of('failure-domain/zone-not-survived');
  await expect(row).toContainText(partOfLabel('problems:whatToDo'));
  await expect(row).toContainText(partOfLabel('problems:source'));
});

test('moving one of two load balancers to another zone solves the problem', async ({
  unopened: designer,
}) => {
  const { canvas, problems, verdict } = designer;
  await designer.startFrom('bad-load-balancers-one-zone');
  await designer.openPanel('problems');
  // Both problems are about the loss of zone-a, so they share a row until it is open.
  await expect(problems.of('failure-domain/zone-not-survived')).toContainText('1 related');
  await expect(problems.of('lb/shared-domain')).toHaveCount(0);
  await problems.expand('failure-domain/zone-not-survived');
  await expect(problems.of('lb/shared-domain')).toHaveCount(1);
  // An open row previews its fix on the canvas.
  await problems.list.getByRole('button', namedBy('problems:less')).click();
  await expect(verdict.fails('zone-a')).toBeVisible();
  const balancer = canvas.shape('load-balancer', 'lb-2');
  await expect(balancer).toHaveAccessibleName(partOfLabel('canvas:aria.error', { count: 1 }));
  // Both share a card.
  const card = canvas.shape('host', 'lb-2');
  await expect(card.getByTitle(wholeLabel('canvas:aria.error', { count: 1 }))).toBeVisible();

  await canvas.dragInto(canvas.shape('host', 'lb-2'), 'zone', 'zone-c');
  await expect(balancer).not.toHaveAccessibleName(partOfLabel('canvas:aria.error'));
  await designer.openPanel('problems');
  await expect(problems.of('failure-domain/zone-not-survived')).toHaveCount(0);
  await expect(verdict.survives('zone')).toBeVisible();
  await designer.undoButton().click();
  await designer.openPanel('problems');
  await expect(problems.of('failure-domain/zone-not-survived')).toHaveCount(1);
});

test('a fix previews its changes, also to the files, and is one step', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, problems, page } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.select(canvas.shape('load-balancer', 'lb-2'));
  await inspector.open('vips');
  await inspector.enter(inspector.number('load-balancer.priority'), '110');
  const before = await designer.saveFile();
  await designer.openPanel('problems');

  await problems.expand('lb/priority-equal');
  await expect(canvas.root.getByTitle(wholeLabel('canvas:marks.changed')).first()).toBeVisible();
  expect(await designer.saveFile()).toEqual(before);
  await problems.of('lb/priority-equal').getByRole('button', namedBy('problems:less')).click();
  await expect(canvas.root.getByTitle(wholeLabel('canvas:marks.changed'))).toHaveCount(0);

  await problems.expand('lb/priority-equal');
  const row = problems.of('lb/priority-equal');
  await row.getByRole('button', namedBy('problems:files.all')).click();
  const files = row.getByRole('list', namedBy('problems:files.label'));
  await files
    .getByRole('button', { name: /^hosts\/lb-.*keepalived\.conf/ })
    .first()
    .click();
  const diff = page.getByRole('region', { name: /hosts\/lb-.*keepalived\.conf/ });
  await expect(diff.locator('del')).toContainText(['priority 110']);
  await expect(diff.locator('ins')).toContainText([/priority \d+/]);
  await problems.fix('lb/priority-equal').click();
  await expect(problems.of('lb/priority-equal')).toHaveCount(0);
  await expect(canvas.root.getByTitle(wholeLabel('canvas:marks.changed'))).toHaveCount(0);
  const fixed = await designer.topology();
  const priorities = fixed.components.flatMap((each) =>
    each.kind === 'load-balancer' ? [each.priority] : [],
  );
  expect(new Set(priorities).size).toBe(2);

  await page.keyboard.press('Control+z');
  await expect(problems.of('lb/priority-equal')).toHaveCount(1);
  expect(await designer.saveFile()).toEqual(before);
});

test('a design that has all parts but does not work offers the fix', async ({
  unopened: designer,
}) => {
  const { verdict } = designer;
  const design = topology('stopped')
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100', { virtualRouterId: 0 })
    .build();
  await designer.startWith(design);
  await verdict.root
    .getByRole('button', { name: partOfLabel({ en: 'Use virtual router ID {id}' }) })
    .click();
  await expect(verdict.survives('host')).toBeVisible();
});

test('neither Problems nor Files moves the design or changes the zoom', async ({
  unopened: designer,
}) => {
  await designer.startFrom('stacked-3-zones');
  const view = designer.page.locator('.react-flow__viewport');
  await designer.canvas.zoom();
  const before = await view.getAttribute('style');
  for (const panel of ['problems', 'files'] as const) {
    await designer.openPanel(panel);
    await designer.canvas.zoom();
    expect(await view.getAttribute('style'), panel).toBe(before);
  }
});

test('lost requests are amber in the line and in What if, until the button ends them', async ({
  unopened: designer,
}) => {
  const { verdict, canvas, simulation } = designer;
  const faults = [{ kind: 'masters-unchecked', place: 'haproxy.cfg:9' } as const];
  const design = topology()
    .zones(3)
    .stacked(3)
    .loadBalancers(2, { faults })
    .vip('10.0.0.100')
    .oneSegment();
  await designer.startWith(design.build());
  await expect(verdict.sentence).toHaveAttribute('data-colour', 'amber');
  await simulation.begin();
  await simulation.ask('zone-c');
  await expect(simulation.headline).toHaveAttribute('data-colour', 'amber');
  await expect(canvas.root.locator('[data-lacks="amber"]')).toHaveCount(1);
  await expect(canvas.root.locator('[data-played="loses"]')).toHaveCount(1);
  await simulation.leave();
  await verdict.root.getByRole('button', namedBy({ en: 'Mark as corrected on the hosts' })).click();
  await expect(verdict.sentence).toHaveAttribute('data-colour', 'green');
});

test('a long verdict is never cut, and a repair gets its button back in a wider window', async ({
  unopened: designer,
}) => {
  const { page, verdict } = designer;
  const design = topology()
    .zones(3)
    .loadBalancers(2, { in: [] })
    .stacked(3)
    .vip('10.0.0.100')
    .build();
  for (const host of design.hosts) host.name = `shop-prod-${host.name}`;
  await designer.startWith(design);
  await expect(verdict.sentence).toContainText('shop-prod-lb-2');
  const hiddenPixels = async (): Promise<number> => {
    const canvasTop = (await designer.canvas.root.boundingBox())?.y ?? 0;
    return verdict.sentence.evaluate(
      (text, top) => Math.max(0, text.getBoundingClientRect().top + text.scrollHeight - top),
      canvasTop,
    );
  };
  for (const width of [390, 900, 1280, 1440, 1920]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(hiddenPixels).toBe(0);
  }
  await designer.startFrom('bad-two-zones-2-1');
  const repair = verdict.root.getByRole('button', { name: /to a new zone/ });
  await page.setViewportSize({ width: 900, height: 720 });
  await expect(repair).toBeHidden();
  await page.setViewportSize({ width: 1440, height: 720 });
  await expect(repair).toBeVisible();
});

test('two stacked masters show their problem before they have a front', async ({ designer }) => {
  const { canvas, verdict, problems } = designer;
  for (let left = 2; left > 0; left -= 1) await canvas.paletteEntry('control-plane').click();
  await verdict.root.getByRole('button', { name: 'On the masters' }).click();
  await verdict.root.locator('[data-colour="red"]').click();
  await expect(problems.of('control-plane/two-masters-stacked')).toHaveCount(1);
});
