import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { gridStep } from './metrics.ts';
import { overlaps, type Rect } from './rect.ts';
import { snap } from './snap.ts';

const host = (x: number, y: number): Rect => ({ x, y, width: 200, height: 80 });

const coordinate = fc.integer({ min: -2000, max: 2000 });
const size = fc.integer({ min: 20, max: 400 });
const rects = fc.record({ x: coordinate, y: coordinate, width: size, height: size });

describe('snapping', () => {
  it('uses the grid if nothing is near', () => {
    expect(snap(host(101, 43), [host(1000, 1000)], 6)).toEqual({
      corner: { x: 104, y: 40 },
      guides: [],
    });
  });

  it('aligns edges, with a line along all aligned shapes', () => {
    const { corner, guides } = snap(host(103, 345), [host(100, 0), host(100, 150)], 6);
    expect(corner).toEqual({ x: 100, y: 344 });
    expect(guides).toEqual([{ kind: 'level', from: { x: 100, y: 0 }, to: { x: 100, y: 424 } }]);
  });

  it('aligns centres', () => {
    const wide = { x: 0, y: 0, width: 600, height: 60 };
    const { corner, guides } = snap(host(197, 201), [wide], 6);
    expect(corner.x).toBe(200);
    expect(guides).toEqual([{ kind: 'level', from: { x: 300, y: 0 }, to: { x: 300, y: 280 } }]);
  });

  it.each([
    ['after two others', 503, [host(0, 20), host(250, 0)], 500, [200, 450]],
    ['before two others', -253, [host(0, 20), host(250, 0)], -250, [-50, 200]],
    ['between two others', 303, [host(0, 20), host(600, 0)], 300, [200, 500]],
  ])('equalises gaps %s', (_, x, others, expected, gaps) => {
    const { corner, guides } = snap(host(x, 43), others, 6);
    expect(corner.x).toBe(expected);
    expect(guides.map(({ kind, from }) => [kind, from.x])).toEqual(gaps.map((at) => ['gap', at]));
  });

  it('does not align where the border of the container would interfere', () => {
    expect(snap(host(103, 305), [host(100, 0)], 6, { x: 110, y: 0 }).guides).toEqual([]);
  });

  it('never moves further than its limit, and shows no false lines', () => {
    fc.assert(
      fc.property(rects, fc.array(rects, { maxLength: 12 }), (moved, others) => {
        const reach = 6;
        const { corner, guides } = snap(moved, others, reach);
        const most = Math.max(reach, gridStep / 2) + 0.5;
        expect(Math.abs(corner.x - moved.x)).toBeLessThanOrEqual(most);
        expect(Math.abs(corner.y - moved.y)).toBeLessThanOrEqual(most);
        const placed = { ...moved, ...corner };
        const covered = others.some((each) => overlaps(each, placed));
        expect(covered && guides.length > 0).toBe(false);
        for (const { kind, from, to } of guides) {
          if (kind !== 'level') continue;
          const [at, length] =
            from.x === to.x ? (['x', 'width'] as const) : (['y', 'height'] as const);
          const lines = (rect: Rect): number[] =>
            [0, 0.5, 1].map((part) => rect[at] + rect[length] * part);
          const stands = (rect: Rect): boolean =>
            lines(rect).some((line) => Math.abs(line - from[at]) <= 0.5);
          expect(stands(placed) && others.some(stands)).toBe(true);
        }
      }),
    );
  });

  it('keeps a snapped shape in failure domain', () => {
    fc.assert(
      fc.property(rects, fc.array(rects, { maxLength: 8 }), (moved, others) => {
        const { corner, guides } = snap(moved, others, 6);
        if (guides.length < 2) return;
        const again = snap({ ...moved, ...corner }, others, 6).corner;
        expect(Math.abs(again.x - corner.x)).toBeLessThanOrEqual(gridStep / 2);
        expect(Math.abs(again.y - corner.y)).toBeLessThanOrEqual(gridStep / 2);
      }),
    );
  });
});
