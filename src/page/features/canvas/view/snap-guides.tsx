import { ViewportPortal } from '@xyflow/react';
import type { ReactElement } from 'react';
import { testIds } from '../../../ui/test-ids.ts';
import { useCanvasUi } from '../canvas-ui.ts';
import styles from '../canvas.module.css';

/** Half the length of the strokes at the ends of a gap, in canvas units. */
const cap = 4;

/** Lines that show which shapes are aligned and which gaps are equal. */
export function SnapGuides(): ReactElement | null {
  const guides = useCanvasUi((state) => state.guides);
  if (guides.length === 0) return null;
  const paths = guides.map(({ kind, from, to }) => {
    const line = `M${from.x},${from.y} L${to.x},${to.y}`;
    if (kind === 'level') return line;
    const [x, y] = from.x === to.x ? [cap, 0] : [0, cap];
    return [from, to].reduce(
      (path, end) => `${path} M${end.x - x},${end.y - y} L${end.x + x},${end.y + y}`,
      line,
    );
  });
  return (
    <ViewportPortal>
      <svg className={styles['guides']} data-testid={testIds.snapGuides} aria-hidden>
        <path d={paths.join(' ')} />
      </svg>
    </ViewportPortal>
  );
}
