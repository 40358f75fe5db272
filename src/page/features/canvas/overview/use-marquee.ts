import { useStoreApi } from '@xyflow/react';
import { useEffect, useState } from 'react';
import type { Rect } from '../../../../design/layout/rect.ts';
import { containsRect, type Placed } from './placed.ts';

const none: readonly string[] = [];

/** Ids of the painted shapes that are completely inside the marquee, without their contents. */
export function useMarquee(on: boolean, placed: Placed): readonly string[] {
  const flow = useStoreApi();
  const [caught, setCaught] = useState(none);
  useEffect(() => {
    if (!on) return undefined;
    return flow.subscribe(({ userSelectionRect: marquee, transform: [x, y, zoom] }, before) => {
      // At the end, the marquee is already gone. Keep the last result.
      if (marquee === null || marquee === before.userSelectionRect) return;
      const held = caughtBy(placed, {
        x: (marquee.x - x) / zoom,
        y: (marquee.y - y) / zoom,
        width: marquee.width / zoom,
        height: marquee.height / zoom,
      });
      setCaught((last) => (last.join(' ') === held.join(' ') ? last : held));
    });
  }, [on, flow, placed]);
  return on ? caught : none;
}

export function caughtBy(placed: Placed, marquee: Rect): readonly string[] {
  const inside = new Set<string>();
  const outermost: string[] = [];
  for (const [id, { node, rect }] of placed) {
    const carried = inside.has(node.parentId ?? '');
    if (!carried && !containsRect(marquee, rect)) continue;
    inside.add(id);
    if (!carried) outermost.push(id);
  }
  return outermost;
}
