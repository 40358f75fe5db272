import { describe, expect, it } from 'vitest';
import { canvasLinkPath, curvedLinkPath, linkDetourOf } from './link-path.ts';
import type { RouteEnd } from './route-link.ts';

const card = (x: number, y: number, patch: Partial<RouteEnd> = {}): RouteEnd => {
  const rect = { x, y, width: 200, height: 80 };
  return { shape: rect, card: rect, first: true, last: true, ...patch };
};

describe('a detour', () => {
  const pathOf = (kind: string, from: RouteEnd, to: RouteEnd, ...others: RouteEnd[]): string => {
    const cards = [from, to, ...others].map((end) => end.card);
    const detour = linkDetourOf({ from, to, kind, lane: undefined }, cards);
    return canvasLinkPath(from, to, kind, undefined, detour)[0];
  };

  it('never leaves a card where requests enter it', () => {
    expect(pathOf('forwards', card(0, 0), card(500, -60), card(220, 0))).toBe(
      'M100,80 L100,98 L434,98 L434,-20 L500,-20',
    );
  });

  it('joins peers at their sides if one is above the other', () => {
    expect(pathOf('member', card(0, 0), card(40, 200))).toMatch(/^M(0|200),40 .* L(40|240),240$/);
    expect(pathOf('member', card(0, 0), card(300, 0))).toBe('M200,40 L300,40');
  });

  it('does not apply while one of its cards is dragged', () => {
    const detour = { spots: [], from: { x: 0, y: 0 }, to: { x: 300, y: 0 } };
    const [from, to] = [card(0, 0), card(320, 200)];
    expect(canvasLinkPath(from, to, 'forwards', undefined, detour)).toEqual(
      curvedLinkPath(from, to),
    );
  });
});

describe('path of a link', () => {
  it('shares a horizontal line with others on the way from row to row', () => {
    const lane = { y: 120, offset: 6, falls: false };
    const [path, x, y] = canvasLinkPath(card(0, 0), card(300, 200), 'forwards', lane);
    expect(path).toBe('M106,80 L106,120 L406,120 L406,200');
    expect([x, y]).toEqual([406, 188]);
  });

  it('falls straight down from a shape above its end', () => {
    const lane = { y: 80, offset: 0, falls: true };
    const bar = { ...card(0, 0), card: { x: 0, y: 0, width: 600, height: 80 } };
    expect(canvasLinkPath(bar, card(300, 200), 'vrrp', lane)[0]).toBe('M400,80 L400,200');
  });

  it('is a curve while a dragged shape is not below the shared line', () => {
    const lane = { y: 120, offset: 0, falls: false };
    const [path] = canvasLinkPath(card(0, 60), card(300, 100), 'forwards', lane);
    expect(path).toBe(curvedLinkPath(card(0, 60), card(300, 100))[0]);
  });

  it('joins neighbours with a straight line', () => {
    expect(canvasLinkPath(card(300, 0), card(0, 0), 'member', undefined)[0]).toBe(
      'M200,40 L300,40',
    );
  });

  it('is a curve between other shapes, with its label in the middle', () => {
    expect(curvedLinkPath(card(0, 0), card(300, 200))).toEqual([
      'M100,80 C100,140 400,140 400,200',
      250,
      140,
    ]);
  });

  it('leaves a host visibly if it links two of its rows', () => {
    expect(curvedLinkPath(card(0, 0), card(0, 0))[0]).toBe('M200,40 C226,40 226,40 200,40');
  });

  it('rises above the hosts when a VIP moves', () => {
    expect(canvasLinkPath(card(0, 50), card(300, 0), 'move', undefined)[0]).toBe(
      'M100,50 C100,-24 400,-24 400,0',
    );
  });
});
