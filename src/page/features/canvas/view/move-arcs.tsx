import { ViewportPortal } from '@xyflow/react';
import type { ReactElement } from 'react';
import type { Rect } from '../../../../design/layout/rect.ts';
import type { Scene } from '../scene/use-scene.ts';
import styles from './link.module.css';

/**
 * How far an arc dips below its lower end, in canvas units. Arcs run below the cards, because
 * labels are on their upper edges.
 */
const sag = 30;

/** Draws an arc with an arrow from the old to the new position of each moved element. */
export function MoveArcs({ scene }: { scene: Scene }): ReactElement | null {
  const { ways, rects } = scene;
  if (ways.length === 0) return null;
  return (
    <ViewportPortal>
      <svg className={styles['ways']} aria-hidden>
        <defs>
          <marker
            id="way-arrow"
            viewBox="0 0 8 8"
            refX="7"
            refY="4"
            markerWidth="6"
            markerHeight="6"
            orient="auto"
          >
            <path d="M0 0L8 4L0 8z" className={styles['wayArrow']} />
          </marker>
        </defs>
        {ways.map(({ id, from }) => {
          const [start, end] = [rects.get(from), rects.get(id)];
          return start === undefined || end === undefined ? null : (
            <path
              key={id}
              className={styles['way']}
              d={arcPath(start, end)}
              markerEnd="url(#way-arrow)"
            />
          );
        })}
      </svg>
    </ViewportPortal>
  );
}

function arcPath(from: Rect, to: Rect): string {
  const [x1, x2] = [from.x + from.width / 2, to.x + to.width / 2];
  const [y1, y2] = [from.y + from.height, to.y + to.height];
  const bottom = Math.max(y1, y2) + sag;
  return `M${x1},${y1} C${x1},${bottom} ${x2},${bottom} ${x2},${y2}`;
}
