import { Panel, useReactFlow, useStoreApi, type ReactFlowState } from '@xyflow/react';
import {
  memo,
  useDeferredValue,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  type PointerEvent,
  type ReactElement,
} from 'react';
import type { Position } from '../../../../design/layout/rect.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { visibleAreaOf } from '../canvas-view.ts';
import type { Scene } from '../scene/use-scene.ts';
import { mapSize } from '../view-fit.ts';
import { frameOnMap, mapOutlines, placeOnMap } from './map-picture.ts';
import styles from './overview-map.module.css';
import { texts } from '../texts.ts';

/**
 * A minimap with a frame around the visible part. Drag the frame or click elsewhere to move the
 * view. The wheel zooms. When the view moves, only the frame is updated.
 */
export const OverviewMap = memo(function OverviewMap({
  scene: { index, rects },
}: {
  scene: Scene;
}): ReactElement {
  const t = useTexts(texts);
  const flow = useReactFlow();
  const store = useStoreApi();
  const map = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLDivElement>(null);
  /** Distance from the centre of the frame to the point where the user grabbed it. */
  const grip = useRef<Position>({ x: 0, y: 0 });
  // Deferred, so that an edit appears on the canvas first.
  const drawn = useDeferredValue(useMemo(() => ({ index, rects }), [index, rects]));
  const place = useMemo(() => placeOnMap(drawn.rects.values(), mapSize), [drawn]);
  const outlines = useMemo(() => mapOutlines(drawn.index, drawn.rects, place), [drawn, place]);

  useLayoutEffect(() => {
    const follow = (state: ReactFlowState): void => {
      const { style } = frame.current ?? {};
      if (style === undefined) return;
      const { x, y, width, height } = frameOnMap(visibleAreaOf(state).rect, place, mapSize);
      style.transform = `translate(${x}px, ${y}px)`;
      style.width = `${width}px`;
      style.height = `${height}px`;
    };
    follow(store.getState());
    return store.subscribe(follow);
  }, [store, place]);

  useEffect(() => {
    const { current } = map;
    const onWheel = (event: WheelEvent): void => {
      // Otherwise, the browser would scroll or zoom the page.
      event.preventDefault();
      void flow.zoomTo(flow.getZoom() * 2 ** (-event.deltaY / (event.ctrlKey ? 50 : 500)));
    };
    current?.addEventListener('wheel', onWheel, { passive: false });
    return () => current?.removeEventListener('wheel', onWheel);
  }, [flow]);

  const pointOf = ({ clientX, clientY }: PointerEvent): Position => {
    const { left = 0, top = 0 } = map.current?.getBoundingClientRect() ?? {};
    const { scale, origin } = place;
    return { x: (clientX - left - origin.x) / scale, y: (clientY - top - origin.y) / scale };
  };
  const go = (event: PointerEvent): void => {
    const { x, y } = pointOf(event);
    void flow.setCenter(x - grip.current.x, y - grip.current.y, { zoom: flow.getZoom() });
  };
  return (
    <Panel position="bottom-right" className={styles['corner'] ?? ''}>
      <div
        ref={map}
        className={styles['map']}
        style={mapSize}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          const { x, y, width, height } = visibleAreaOf(store.getState()).rect;
          const at = pointOf(event);
          const off = { x: at.x - x - width / 2, y: at.y - y - height / 2 };
          const taken = Math.abs(off.x) < width / 2 && Math.abs(off.y) < height / 2;
          grip.current = taken ? off : { x: 0, y: 0 };
          go(event);
        }}
        onPointerMove={(event) => {
          if (event.currentTarget.hasPointerCapture(event.pointerId)) go(event);
        }}
      >
        <figure aria-label={t('minimap')}>
          <svg {...mapSize} aria-hidden>
            {outlines.map(([family, outline]) => (
              <path key={family} d={outline} data-family={family} />
            ))}
          </svg>
        </figure>
        <div ref={frame} className={styles['frame']} />
      </div>
    </Panel>
  );
});
