import type { Locator } from '@playwright/test';
import { Fingers, type Point } from '../../support/fingers.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test.use({ viewport: { width: 1180, height: 820 }, hasTouch: true, isMobile: true });

/** Where a finger takes hold of a shape: its head. */
async function headOf(shape: Locator): Promise<Point> {
  const box = await shape.boundingBox();
  if (box === null) throw new Error('not drawn');
  return [box.x + box.width / 2, box.y + 6];
}

test('a pinch on hosts zooms and moves no host, and a swipe turns a slide', async ({
  unopened: designer,
  page,
}) => {
  const { canvas } = designer;
  const fingers = new Fingers(page);
  await designer.startFrom('stacked-3-zones');
  const before = await designer.topology();
  const zoomed = await canvas.zoom();
  const heads = (): Promise<[Point, Point]> =>
    Promise.all([
      headOf(canvas.shape('host', 'master-1')),
      headOf(canvas.shape('host', 'master-3')),
    ]);
  const shifted = ([x, y]: Point, by: number): Point => [x + by, y];

  const [left, right] = await heads();
  const quarter = (right[0] - left[0]) / 4;
  await fingers.move([left, shifted(left, quarter)], [right, shifted(right, -quarter)]);
  expect(await canvas.zoom()).toBeCloseTo(zoomed / 2, -1);
  const [one, other] = await heads();
  expect(one[0], 'the host stays under its finger').toBeCloseTo(left[0] + quarter, -1);

  // The first finger has begun a drag when the second one arrives.
  const early = shifted(one, -40);
  await fingers.follow(
    [one],
    [shifted(one, -20)],
    [early],
    [early, other],
    [shifted(early, -60), shifted(other, 60)],
    [shifted(early, -120), shifted(other, 120)],
  );
  expect(await canvas.zoom()).toBeGreaterThan(zoomed * 0.7);
  const [first, last] = await heads();
  const middle = await headOf(canvas.shape('host', 'master-2'));
  expect(middle[0] - first[0], 'the host is back in its place').toBeCloseTo(
    last[0] - middle[0],
    -1,
  );

  // Only one finger is on a host.
  const wide = await canvas.zoom();
  const beside: Point = [first[0], 780];
  await fingers.move([first, first], [beside, [first[0], (first[1] + beside[1]) / 2]]);
  expect(await canvas.zoom()).toBeCloseTo(wide / 2, -1);
  expect(await designer.topology()).toEqual(before);

  await test.step('a swipe turns the slide', async () => {
    await designer.chooseFromMenu('present');
    await page.getByRole('button', namedBy('presentation:start')).tap();
    const turn = page.getByRole('navigation', namedBy('presentation:turn'));
    await expect(turn).toHaveText(/^1\b/);
    const [west, east, below]: [Point, Point, Point] = [
      [300, 300],
      [600, 300],
      [520, 500],
    ];
    await fingers.move([east, west]);
    await expect(turn).toHaveText(/^2\b/);
    await fingers.move([east, west]);
    await expect(turn).toHaveText(/^3\b/);
    // Neither a move downwards nor a pinch is a swipe.
    await fingers.move([east, below]);
    await fingers.move([west, [400, 300]], [east, [500, 300]]);
    await fingers.move([west, east]);
    await expect(turn).toHaveText(/^2\b/);
  });
});
