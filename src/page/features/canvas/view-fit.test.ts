import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  canvasFrameFor,
  isClearOfControls,
  isInView,
  fitViewport,
  panToReveal,
} from './view-fit.ts';

const zooms = { least: 0.1, most: 1 };
const size = { width: 950, height: 540 };
const frame = { ...size, left: 0, right: 0, top: 0, isAtTop: false };

describe('canvasFrameFor', () => {
  it('keeps the space of palette and panel free on a wide page', () => {
    const right = (width: number, panel: number): number =>
      canvasFrameFor({ width, height: 800 }, false, panel).right;
    expect(canvasFrameFor({ width: 1440, height: 800 }, false, 0).left).toBe(96);
    expect(right(1440, 0)).toBe(332);
    expect(right(1440, 320)).toBe(332);
    expect(right(1440, 400)).toBe(412);
    expect([right(950, 0), right(950, 320)]).toEqual([332, 332]);
    // At 60%, this drawing leaves only a part of the closed panel's space.
    expect(canvasFrameFor({ width: 1440, height: 800 }, false, 0, 2000).right).toBe(104);
    expect(canvasFrameFor({ width: 1440, height: 800 }, false, 0, 3000).right).toBe(0);
    expect(canvasFrameFor({ width: 1440, height: 800 }, false, 320, 2000).right).toBe(332);
    const phone = canvasFrameFor({ width: 390, height: 600 }, true, 320);
    expect(phone).toMatchObject({ left: 0, right: 0 });
  });

  it('has no palette on the left beside a wide panel on a laptop', () => {
    const lefts = [1280, 1920].map(
      (width) => canvasFrameFor({ width, height: 800 }, false, 640).left,
    );
    expect(lefts).toEqual([0, 96]);
  });

  it('puts every drawing below an answer of any height', async () => {
    const [extent, answers] = [
      fc.integer({ min: 1, max: 4000 }),
      fc.integer({ min: 40, max: 240 }),
    ];
    const widths = fc.integer({ min: 900, max: 2000 });
    const isBelow = fc.property(widths, extent, extent, answers, (page, width, height, answer) => {
      const room = canvasFrameFor({ width: page, height: 630 }, false, 0, 0, answer);
      // The answer begins 12 pixels below the edge.
      return fitViewport({ x: 0, y: 0, width, height }, room, zooms).y > 12 + answer;
    });
    await expect(fc.assert(isBelow)).resolves.toBeUndefined();
  });
});

describe('fitViewport', () => {
  it('never enlarges a small drawing, and centres it', () => {
    const view = fitViewport({ x: 100, y: 50, width: 200, height: 100 }, frame, zooms);
    expect(view.zoom).toBe(1);
    expect(view.x + 200).toBe(size.width / 2);
    expect(view.y + 100).toBe(size.height / 2);
  });

  it('leaves room above a high drawing for the answer to “What if this fails?”', () => {
    expect(fitViewport({ x: 0, y: 0, width: 200, height: 400 }, frame, zooms).y).toBe(112);
  });

  it('centres it between palette and panel', () => {
    const wide = { ...frame, width: 1400, height: 800, left: 100, right: 300 };
    const view = fitViewport({ x: 0, y: 0, width: 200, height: 100 }, wide, zooms);
    expect(view.x + 100).toBe(600);
  });

  it('puts it right below the decisions of a narrow page, where no sheet covers it', () => {
    const view = fitViewport(
      { x: 0, y: 50, width: 200, height: 100 },
      canvasFrameFor(size, true, 0),
      zooms,
    );
    expect(view.y + 50).toBe(48);
  });

  it('shows the whole drawing if it fits at the minimum zoom', async () => {
    const coordinate = fc.integer({ min: -5000, max: 5000 });
    const extent = fc.integer({ min: 1, max: 4000 });
    const inView = fc.property(coordinate, coordinate, extent, extent, (x, y, w, h) => {
      const bounds = { x, y, width: w, height: h };
      const view = fitViewport(bounds, frame, zooms);
      return isInView(bounds, view, frame) && isClearOfControls(bounds, view, frame);
    });
    await expect(fc.assert(inView)).resolves.toBeUndefined();
  });
});

describe('panToReveal', () => {
  const view = { x: 0, y: 0, zoom: 1 };
  const shape = { x: 0, y: 0, width: 240, height: 120 };

  it('centres the first shape of a design', () => {
    expect(isInView(shape, view, frame)).toBe(false);
    expect(panToReveal(shape, shape, view, frame)).toEqual({ x: 355, y: 210, zoom: 1 });
  });

  it('shows the beginning of a zone that is higher than a phone', () => {
    const zone = { x: 20, y: 300, width: 350, height: 900 };
    expect(panToReveal(zone, zone, view, { ...frame, isAtTop: true }).y).toBe(-280);
  });

  it('moves a shape out from under the decisions', () => {
    const covered = { ...shape, x: 300, y: 20 };
    const below = { ...frame, top: 36 };
    expect(isInView(covered, view, below)).toBe(false);
    expect(panToReveal(covered, { ...shape, height: 2000 }, view, below).y).toBe(36);
  });

  it('moves a large drawing no further than needed', () => {
    const drawing = { x: 0, y: 0, width: 3000, height: 2000 };
    const right = { ...shape, x: 800, y: 100 };
    expect(panToReveal(right, drawing, view, frame)).toEqual({ x: -110, y: 0, zoom: 1 });
    const above = { ...shape, x: 300, y: -500 };
    expect(panToReveal(above, drawing, view, frame)).toEqual({ x: 0, y: 520, zoom: 1 });
  });

  it('shows the requested shapes, or the centre if they are too large', async () => {
    const coordinate = fc.integer({ min: -5000, max: 5000 });
    const extent = fc.integer({ min: 1, max: 450 });
    const zoom = fc.double({ min: 0.1, max: 1, noNaN: true });
    await fc.assert(
      fc.property(coordinate, coordinate, extent, extent, zoom, (x, y, width, height, at) => {
        const bounds = { x, y, width, height };
        const drawing = { x: -5000, y: -5000, width: 11_000, height: 11_000 };
        const next = panToReveal(bounds, drawing, { ...view, zoom: at }, frame);
        expect(isInView(bounds, next, frame)).toBe(true);
      }),
    );
    const wide = { x: 0, y: 0, width: 2000, height: 100 };
    const { x } = panToReveal(wide, { ...wide, height: 900 }, view, frame);
    expect(x + 1000).toBe(size.width / 2);
  });
});

it('detects what the controls cover', () => {
  const low = { y: size.height - 60, width: 40, height: 40 };
  const at = { x: 0, y: 0, zoom: 1 };
  expect([0, 300].map((x) => isClearOfControls({ ...low, x }, at, size))).toEqual([false, true]);
});
