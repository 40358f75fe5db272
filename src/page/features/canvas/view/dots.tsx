import { useReactFlowStoreApi, type Transform } from '@xyflow/react';
import { useLayoutEffect, useRef, type CSSProperties, type ReactElement } from 'react';
import styles from './dots.module.css';

/** Canvas units between dots. */
export const dotGap = 24;
/** The dot spacing for the first render, before the zoom is known. */
const atFirst = { '--step': `${dotGap}px` } as CSSProperties;
/** Minimum distance in pixels. Closer dots would look like a grey surface. */
const closest = 5;

/**
 * The dotted background of the canvas. It moves as a painted layer. React Flow's own background is
 * repainted on each movement, which takes as long as the rest of the frame.
 */
export function DottedBackground(): ReactElement {
  const flow = useReactFlowStoreApi().viewportStore;
  const ground = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    let shown = 0;
    const followViewport = ({ transform: [x, y, zoom] }: { transform: Transform }): void => {
      const { style } = ground.current ?? {};
      if (style === undefined) return;
      const step = dotGap * zoom;
      if (zoom !== shown) {
        shown = zoom;
        style.setProperty('--step', `${step}px`);
        style.visibility = step < closest ? 'hidden' : 'visible';
      }
      style.transform = `translate(${x % step}px, ${y % step}px)`;
    };
    followViewport(flow.getState());
    return flow.subscribe(followViewport);
  }, [flow]);
  return (
    <div className={styles['frame']} aria-hidden>
      <div ref={ground} className={styles['dots']} style={atFirst} />
    </div>
  );
}
