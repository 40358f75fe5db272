import type { Rect } from '../../../../design/layout/rect.ts';
import { inflateRect, type Placed } from './placed.ts';

/** With more changes than this, it is as fast to redraw everything. */
const mostParts = 60;

/**
 * The parts in which two states of a drawing differ, each enlarged by `room`. Undefined if nearly
 * everything changed.
 */
export function changedParts(
  before: Placed,
  after: Placed,
  room: number,
): readonly Rect[] | undefined {
  const parts: Rect[] = [];
  const add = (rect: Rect | undefined): void => {
    if (rect !== undefined) parts.push(inflateRect(rect, room));
  };
  let kept = 0;
  for (const [id, now] of after) {
    const last = before.get(id);
    if (last !== undefined) kept += 1;
    if (last === now) continue;
    add(last?.rect);
    if (last?.rect !== now.rect) add(now.rect);
    if (parts.length > mostParts) return undefined;
  }
  if (kept < before.size) for (const [id, { rect }] of before) if (!after.has(id)) add(rect);
  return parts.length > mostParts ? undefined : parts;
}
