import type { Locator, Page } from '@playwright/test';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { describeScenarioStep } from '../../../src/page/store/describe-step.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label } from '../../support/labels.ts';

test.use({ viewport: { width: 1280, height: 720 } });

/** Three sites whose long names make a long condition. The etcd line runs through `emptyRack`. */
const sites = ['frankfurt-main', 'muenchen-ost', 'hamburg-hafen'] as const;
const emptyRack = 'storage-reserve';
const builder = topology('sites');
for (const site of sites) builder.domain('zone', site);
for (const rack of ['a1', 'a2', emptyRack]) builder.domain('rack', rack, sites[0]);
const design = builder
  .domain('rack', 'b1', sites[1])
  .domain('rack', 'c1', sites[2])
  .stacked(3, { in: ['a1', 'b1', 'c1'] })
  .workers(2, { in: ['a1', 'a2'] })
  .kubeVip('10.0.0.100')
  .build();

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startWith(design);
});

const edgesOf = (element: Locator): Promise<DOMRect> =>
  element.evaluate((each) => each.getBoundingClientRect().toJSON());

const addFailure = (shape: Locator): Promise<void> =>
  shape.click({ position: { x: 14, y: 5 }, modifiers: ['Shift'] });

/** The top of the drawing, after the view has had some frames to move. */
const drawingTop = (page: Page): Promise<number> =>
  page.locator('.react-flow__node').evaluateAll(async (shapes) => {
    for (let frame = 0; frame < 6; frame += 1) await new Promise(requestAnimationFrame);
    return Math.min(...shapes.map((each) => each.getBoundingClientRect().top));
  });

test('no answer or badge covers the drawing, and no click moves it', async ({
  unopened: designer,
}) => {
  const { page, canvas, simulation } = designer;
  await simulation.begin();
  await simulation.headline.waitFor();
  await canvas.zoom();
  const top = await drawingTop(page);
  const words = simulation.headline.locator('..');
  const expectSteady = async (): Promise<void> => {
    expect(await drawingTop(page)).toBe(top);
    expect((await edgesOf(words)).bottom).toBeLessThan(top);
  };
  for (const site of sites.toReversed()) {
    await simulation.ask(site);
    await expect(simulation.sentence).toContainText(site);
    await expectSteady();
  }

  await test.step('the badge is on the edge of its card, above the name', async () => {
    const badge = canvas.root.getByTitle(label('canvas:simulation.holds', { names: 'kube-vip' }));
    const card = canvas.shapes('host').filter({ has: page.getByText(/^VIP in/) });
    const [mark, around] = [await edgesOf(badge), await edgesOf(card)];
    expect(mark.left).toBeGreaterThan(around.left);
    expect(mark.right).toBeLessThan(around.right);
    expect(mark.bottom).toBeLessThan((await edgesOf(card.getByText(/^master-\d$/))).top);
  });

  await test.step('the answer to several failures shrinks instead of the drawing', async () => {
    await simulation.press('reset');
    for (const host of ['worker-1', 'worker-2']) await addFailure(canvas.shape('host', host));
    await addFailure(canvas.shape('rack', emptyRack));
    await simulation.ask(sites[0], 'Shift');
    await expectSteady();
    // The room is that of a cut link's answer. Only the answer for many sides needs more.
    await simulation.press('reset');
    const isolate = async (level: 'rack' | 'zone', name: string): Promise<void> => {
      const step = describeScenarioStep(indexTopology(design), { action: 'cut', targets: [name] });
      await simulation.choose(canvas.shape(level, name), step);
    };
    for (const rack of ['a1', 'a2', 'b1', 'c1']) await isolate('rack', rack);
    for (const site of sites) await isolate('zone', site);
    for (const host of ['worker-1', 'worker-2']) await addFailure(canvas.shape('host', host));
    await addFailure(canvas.shape('rack', emptyRack));
    await simulation.strip.getByRole('button', { name: /^Link / }).click({ modifiers: ['Shift'] });
    await expect(words).toHaveAttribute('data-compact');
    await expectSteady();
  });
});

test('an empty rack has a hint only if it can be read and followed', async ({
  unopened: designer,
}) => {
  const { canvas, simulation } = designer;
  const hint = canvas.root.getByText(label('canvas:domainEmpty'));
  await expect(canvas.shape('rack', emptyRack)).toBeVisible();
  await expect(hint).toHaveCount(0);
  // Without its master, the last site is right of all lines.
  await canvas.dragInto(canvas.shape('host', 'master-3'), 'rack', emptyRack);
  await expect(hint).toBeVisible();
  await simulation.begin();
  await expect(hint).toBeHidden();
});

test('Hosts leaves room for the addresses, and keeps its rows after a drop', async ({
  unopened: designer,
}) => {
  const { canvas } = designer;
  await designer.openPanel('hosts');
  const address = canvas.shape('host', 'master-3').locator('[data-address]');
  await canvas.zoom();
  await expect(address).toBeVisible();
  const before = await edgesOf(designer.panel('hosts'));
  expect((await edgesOf(canvas.shape('zone', sites[2]))).right).toBeLessThan(before.left);

  await canvas.dropInto('control-plane', 'rack', 'a1');
  await expect(canvas.shape('host', 'master-4')).toBeVisible();
  // The wider drawing has no room for addresses, however narrow Hosts is.
  await expect(address).toBeHidden();
  expect((await edgesOf(designer.panel('hosts'))).width).toBeLessThanOrEqual(before.width);
});
