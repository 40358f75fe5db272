import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fitDrawingToFrame, zoomView } from './view.ts';

describe('embedded view', () => {
  it('shows the whole drawing at first', async () => {
    const side = fc.integer({ min: 1, max: 5000 });
    await fc.assert(
      fc.property(side, side, (width, height) => {
        const view = fitDrawingToFrame({ width, height }, { width: 800, height: 500 });
        expect(view.scale).toBeLessThanOrEqual(1);
        // Designs that are too large for any frame reach the minimum scale.
        fc.pre(view.scale > 0.05);
        for (const [cx, cy] of [
          [0, 0],
          [width, height],
        ] as const) {
          expect(cx * view.scale + view.x).toBeGreaterThanOrEqual(19.99);
          expect(cx * view.scale + view.x).toBeLessThanOrEqual(780.01);
          expect(cy * view.scale + view.y).toBeGreaterThanOrEqual(19.99);
          expect(cy * view.scale + view.y).toBeLessThanOrEqual(480.01);
        }
      }),
    );
  });

  it('zooms around a point and within bounds', () => {
    const view = { x: 10, y: 20, scale: 0.5 };
    const at = { x: 300, y: 200 };
    const next = zoomView(view, 1.2, at);
    expect((at.x - next.x) / next.scale).toBeCloseTo((at.x - view.x) / view.scale);
    expect((at.y - next.y) / next.scale).toBeCloseTo((at.y - view.y) / view.scale);
    expect(zoomView(view, 1e9, at).scale).toBe(2);
    expect(zoomView(view, 0, at).scale).toBe(0.05);
  });
});
