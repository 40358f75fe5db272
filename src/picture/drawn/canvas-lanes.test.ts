import { describe, expect, it } from 'vitest';
import { canvasLanes, type CanvasLine } from './canvas-lanes.ts';

const spot = (id: string, x: number, y: number, width = 200) => ({
  id,
  box: { x, y, width, height: 50 },
});
const line = (
  source: ReturnType<typeof spot>,
  target: ReturnType<typeof spot>,
  standby = false,
): CanvasLine => ({
  id: `${source.id} ${target.id}`,
  source,
  target,
  kind: 'request',
  standby,
});

describe('lanes of links', () => {
  const [a, b] = [spot('a', 0, 0), spot('b', 300, 0)];
  const [c, d] = [spot('c', 0, 150), spot('d', 300, 150)];

  it('are shared by all that reach the same cards', () => {
    const lanes = canvasLanes([line(a, c), line(a, d), line(b, c), line(b, d)]);
    expect(new Set(lanes.values()).size).toBe(4);
    expect(new Set(Array.from(lanes.values(), ({ y }) => y))).toEqual(new Set([68]));
  });

  it('differ in height and distance if the targets differ', () => {
    const lanes = canvasLanes([line(a, c), line(a, d), line(b, c)]);
    const [first, second] = [lanes.get('a d'), lanes.get('b c')];
    expect(first?.y).not.toBe(second?.y);
    expect(first?.offset).not.toBe(second?.offset);
  });

  it('fall straight down from a shape above all its targets', () => {
    const bar = spot('bar', 0, -100, 500);
    const lanes = canvasLanes([line(bar, a), line(bar, b, true)]);
    expect([...lanes.values()].map(({ falls }) => falls)).toEqual([true, true]);
  });

  it('are missing between cards side by side', () => {
    expect(canvasLanes([line(a, b), line(c, a)]).size).toBe(0);
  });
});
