import { describe, expect, it } from 'vitest';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import { linksForReactFlow, nodesForReactFlow, shapesIn } from './nodes-for-react-flow.ts';
import { linkAt } from './link-at.ts';
import { createPlacer, nodeAt, placeNodes } from './placed.ts';
import type { PlacedLink } from './placed-links.ts';
import { canShowSheet, sheetFor } from './sheet.ts';
import { caughtBy } from './use-marquee.ts';

function node(id: string, x: number, y: number, size: number, more: object = {}): CanvasNode {
  const shape = { id, position: { x, y }, width: size, height: size, data: {}, ...more };
  return shape as unknown as CanvasNode;
}

/** A zone with two hosts, one of them with a component, and a host next to the zone. */
const nodes = [
  node('zone', 100, 100, 400, { zIndex: 0 }),
  node('a', 10, 10, 100, { parentId: 'zone', zIndex: 30 }),
  node('master', 10, 50, 20, { parentId: 'a', zIndex: 40 }),
  node('b', 200, 10, 100, { parentId: 'zone', zIndex: 30 }),
  node('c', 1000, 100, 100, { zIndex: 30 }),
];
const placed = placeNodes(nodes);

describe('positions in a large design', () => {
  it('are relative to the canvas, at any nesting', () => {
    expect(placed.get('master')?.rect).toEqual({ x: 120, y: 160, width: 20, height: 20 });
  });

  it('keep their objects for unmoved shapes, even if the parent was edited', () => {
    const place = createPlacer();
    const before = place(nodes);
    const [zone, ...rest] = nodes;
    const after = place([{ ...zone, selected: true } as CanvasNode, ...rest]);
    expect(after.get('zone')).not.toBe(before.get('zone'));
    expect(after.get('master')).toBe(before.get('master'));
  });

  it('change when the parent moves', () => {
    const place = createPlacer();
    place(nodes);
    const [zone, ...rest] = nodes;
    const moved = place([{ ...zone, position: { x: 0, y: 0 } } as CanvasNode, ...rest]);
    expect(moved.get('master')?.rect).toMatchObject({ x: 20, y: 60 });
  });

  it('give the topmost shape at a point', () => {
    expect(nodeAt(placed, { x: 130, y: 170 })).toBe('master');
    expect(nodeAt(placed, { x: 112, y: 112 })).toBe('a');
    expect(nodeAt(placed, { x: 490, y: 490 })).toBe('zone');
    expect(nodeAt(placed, { x: 600, y: 600 })).toBeUndefined();
  });
});

describe('nodes for React Flow in a large design', () => {
  it('are those in use, and hidden ones for their parents', () => {
    const held = nodesForReactFlow(nodes, new Set(['master']), []);
    expect(held.map(({ id, hidden }) => [id, hidden === true])).toEqual([
      ['zone', true],
      ['a', true],
      ['master', false],
    ]);
    expect(held[2]).toBe(nodes[2]);
  });

  it('include the selection, so that it can be dragged together', () => {
    const selected = nodes.map((each) => (each.id === 'c' ? { ...each, selected: true } : each));
    expect(nodesForReactFlow(selected, new Set(['b']), []).map(({ id }) => id)).toEqual([
      'zone',
      'b',
      'c',
    ]);
  });

  it('leave out the icon of a worker while icons are hidden, unless it is selected', () => {
    const icon = (id: string, kind: string, selected = false) =>
      ({
        ...node(id, 0, 0, 20),
        type: 'component',
        data: { kind, shared: true },
        selected,
      }) as CanvasNode;
    const icons = placeNodes([
      icon('w', 'worker'),
      icon('chosen', 'worker', true),
      icon('e', 'etcd'),
    ]);
    const all = { x: 0, y: 0, width: 100, height: 100 };
    expect([...shapesIn(icons, all, false)]).toEqual(['chosen', 'e']);
    expect([...shapesIn(icons, all, true)]).toEqual(['w', 'chosen', 'e']);
  });

  it('include every link that may cross the view, with its ends', () => {
    const link = { id: 'l', source: 'master', target: 'c' } as CanvasLink;
    const between = { x: 600, y: 120, width: 50, height: 50 };
    expect(linksForReactFlow([link], placed, between)).toEqual([link]);
    expect(linksForReactFlow([link], placed, { ...between, y: 700 })).toEqual([]);
    expect(nodesForReactFlow(nodes, new Set(), [link]).map(({ id }) => id)).toEqual([
      'zone',
      'a',
      'master',
      'c',
    ]);
  });
});

describe('the link under the pointer', () => {
  const line = (id: string, way: string, selectable = true): PlacedLink => ({
    link: { id, source: '', target: '', selectable },
    way,
    path: {} as Path2D,
  });
  const straight = line('straight', 'M0 0L 0,80Q 0,100 20,100L 100,100');
  const curve = line('curve', 'M0,0 C100,0 100,100 200,100');

  it('is the nearest within reach, wherever along it', () => {
    expect(linkAt([straight, curve], { x: 3, y: 50 }, 4)).toBe('straight');
    expect(linkAt([straight, curve], { x: 50, y: 97 }, 4)).toBe('straight');
    expect(linkAt([straight, curve], { x: 7, y: 93 }, 4)).toBe('straight');
    expect(linkAt([straight, curve], { x: 0, y: 100 }, 4)).toBeUndefined();
    expect(linkAt([straight, curve], { x: 100, y: 52 }, 4)).toBe('curve');
    expect(linkAt([straight, curve], { x: 5, y: 50 }, 4)).toBeUndefined();
    expect(linkAt([straight, curve], { x: 60, y: 104.5 }, 4)).toBeUndefined();
  });

  it('is never a line without a link in the design', () => {
    expect(linkAt([line('member', straight.way, false)], { x: 0, y: 50 }, 4)).toBeUndefined();
  });
});

it('a marquee selects only shapes that are completely inside, once', () => {
  expect(caughtBy(placed, { x: 0, y: 0, width: 600, height: 600 })).toEqual(['zone']);
  expect(caughtBy(placed, { x: 105, y: 105, width: 200, height: 200 })).toEqual(['a']);
});

describe('a painted sheet', () => {
  const bounds = { x: 0, y: 0, width: 10_000, height: 10_000 };
  const view = (x: number, zoom: number) => ({
    rect: { x, y: 3000, width: 1000 / zoom, height: 800 / zoom },
    zoom,
  });

  it('is reused while the view stays close', () => {
    const sheet = sheetFor(view(3000, 0.4), bounds);
    expect(canShowSheet(sheet, view(3500, 0.4), bounds)).toBe(true);
    expect(canShowSheet(sheet, view(6000, 0.4), bounds)).toBe(false);
  });

  it('with the whole drawing is reused when zooming out, but not far in', () => {
    const sheet = sheetFor(
      { rect: { x: -500, y: -500, width: 12_000, height: 12_000 }, zoom: 0.1 },
      bounds,
    );
    const out = { rect: { x: -9000, y: -9000, width: 30_000, height: 30_000 }, zoom: 0.04 };
    expect(canShowSheet(sheet, out, bounds)).toBe(true);
    expect(canShowSheet(sheet, view(3000, 0.3), bounds)).toBe(false);
  });
});
