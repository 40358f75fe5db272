import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';

/** Two large sites, so that the canvas zooms out, and a small one with a single uplink. */
const design = topology()
  .zones(3)
  .stacked(7, { in: ['zone-a', 'zone-a', 'zone-a', 'zone-b', 'zone-b', 'zone-b', 'zone-c'] })
  .oneSegment()
  .with(({ failureDomains: zones }) => {
    for (const [at, name] of ['Hamburg', 'Hannover', 'Bremen'].entries()) zones[at]!.name = name;
    Object.assign(zones[2]!, { through: 'zone-a', ownLines: undefined });
  })
  .build();

test('a zone keeps its whole label with a single uplink, and shows its subnet', async ({
  unopened: designer,
}) => {
  const { canvas, inspector } = designer;
  await designer.startWith(design);
  const zone = designer.canvas.shape('zone', 'Bremen');
  await expect(zone).toContainText('via Hamburg');
  expect(await designer.canvas.zoom()).toBeLessThan(80);
  for (const text of ['Bremen', 'via Hamburg']) {
    const label = zone.getByText(text, { exact: true });
    expect(await label.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
  }

  await test.step('typing over the subnet of a zone moves its hosts in one undo step', async () => {
    await canvas.select(canvas.shape('zone', 'Hannover'));
    await inspector.enter(inspector.text('subnet.label'), '10.7.0.0/24');
    await expect(canvas.shape('zone', 'Hannover')).toContainText('10.7.0.0/24');
    await expect(canvas.shape('zone', 'Hamburg')).toContainText('10.0.0.0/24');
    await designer.undoButton(/Move 3 addresses/).click();
    await expect(canvas.shape('zone', 'Hannover')).toContainText('10.0.0.0/24');
  });
});
