import { ViewportPortal } from '@xyflow/react';
import type { CSSProperties, ReactElement } from 'react';
import type { Rect } from '../../../../design/layout/rect.ts';
import { marginLabelX, labelWidth } from '../../../../picture/drawn/layer-labels.ts';
import { layerNames } from '../../../../picture/words.ts';
import { useNarrow } from '../../../platform/react/narrow.ts';
import { useText } from '../../../platform/react/workspace.tsx';
import { testIds } from '../../../ui/test-ids.ts';
import { useCanvasUi } from '../canvas-ui.ts';
import type { Scene } from '../scene/use-scene.ts';
import styles from './rows.module.css';

function rectStyle({ x, y, width, height }: Rect): CSSProperties {
  return { transform: `translate(${x}px, ${y}px)`, width, height };
}

/**
 * Grey placeholders for the layers that a design lacks. They are hidden from screen readers,
 * because the verdict line has the same information.
 */
export function EmptyRows({ scene }: { scene: Scene }): ReactElement {
  const { pick } = useText();
  // A phone has no margin for row labels, so the first placeholder shows the layer's name.
  const hasMargin = !useNarrow();
  return (
    <ViewportPortal>
      {scene.emptyRows.map(({ kind, slots }) => {
        const name = pick(layerNames[kind]);
        const x = marginLabelX(scene.bounds);
        return (
          <div key={kind} aria-hidden data-testid={testIds.emptyRow}>
            {hasMargin && slots[0] !== undefined && (
              <span
                className={styles['name']}
                style={rectStyle({ ...slots[0], x, width: labelWidth })}
              >
                {name}
              </span>
            )}
            {slots.map((slot, n) => (
              <span key={`${slot.x} ${slot.y}`} className={styles['slot']} style={rectStyle(slot)}>
                {!hasMargin && n === 0 && name}
              </span>
            ))}
          </div>
        );
      })}
    </ViewportPortal>
  );
}

/** Tints the row in which the dragged card will take its slot. */
export function DropRowHighlight(): ReactElement | null {
  const row = useCanvasUi((state) => state.row);
  return row === undefined ? null : (
    <ViewportPortal>
      <div className={styles['tint']} style={rectStyle(row)} />
    </ViewportPortal>
  );
}
