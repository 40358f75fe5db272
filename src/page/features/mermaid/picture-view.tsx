/* oxlint-disable jsx-a11y/no-noninteractive-tabindex -- what scrolls has to be reachable by keyboard */
/* oxlint-disable jsx-a11y/no-noninteractive-element-interactions -- zoom and pan, besides the buttons */
import { Maximize, Minus, Plus } from 'lucide-react';
import type { Size } from '../../../design/layout/rect.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import { cx } from '../../ui/cx.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { Toolbar } from '../../ui/toolbar.tsx';
import styles from './diagram.module.css';
import type { DecodedPicture } from './use-picture.ts';
import { clampZoom, scaleOf, scrollForZoom, zoomBy, type Zoom } from './zoom.ts';
import { texts } from './texts.ts';

export interface PictureViewProps {
  readonly picture: DecodedPicture;
  /** Accessible name of the picture. */
  readonly label: string;
  /** CSS colour behind the picture. */
  readonly ground: string;
}

/** A picture that can be panned (drag, scroll, arrow keys) and zoomed (Ctrl and wheel, + and −). */
export function PictureView({ picture, label, ground }: PictureViewProps): ReactNode {
  const t = useTexts(texts);
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const [zoom, setZoom] = useZoom(picture);
  const scale = scaleOf(zoom, picture.size, size);
  const zoomAround = useZoomAround(frame, scale, setZoom);
  const { dragging, ...pan } = usePan(frame);

  const press = (event: KeyboardEvent): void => {
    if (event.altKey) return;
    const change = {
      '+': () => zoomAround(zoomBy(scale, 1)),
      '=': () => zoomAround(zoomBy(scale, 1)),
      '-': () => zoomAround(zoomBy(scale, -1)),
      '0': () => setZoom('fit'),
    }[event.key];
    if (change === undefined) return;
    event.preventDefault();
    change();
  };

  return (
    <figure className={styles['picture']} style={{ background: ground }} onKeyDown={press}>
      <section
        ref={frame}
        className={cx(styles['frame'], dragging && styles['dragging'])}
        aria-label={t('pictureRegion')}
        tabIndex={0}
        {...pan}
      >
        <img
          src={picture.url}
          alt={label}
          draggable={false}
          width={Math.round(picture.size.width * scale)}
          height={Math.round(picture.size.height * scale)}
        />
      </section>
      <Toolbar label={t('zoom')} orientation="vertical" className={styles['zoom']}>
        <IconButton
          icon={Plus}
          size="s"
          tooltipSide="left"
          label={t('zoomIn')}
          shortcut="+"
          onClick={() => zoomAround(zoomBy(scale, 1))}
        />
        <span className={styles['percent']}>{Math.round(scale * 100)} %</span>
        <IconButton
          icon={Minus}
          size="s"
          tooltipSide="left"
          label={t('zoomOut')}
          shortcut="-"
          onClick={() => zoomAround(zoomBy(scale, -1))}
        />
        <IconButton
          icon={Maximize}
          size="s"
          tooltipSide="left"
          label={t('fit')}
          shortcut="0"
          pressed={zoom === 'fit'}
          onClick={() => setZoom('fit')}
        />
      </Toolbar>
    </figure>
  );
}

/** Keeps the chosen zoom. Resets it to `fit` when another view or direction is shown. */
function useZoom({ source: { title, text } }: DecodedPicture): [Zoom, (zoom: Zoom) => void] {
  const shape = `${title} ${text.slice(0, text.indexOf('\n'))}`;
  const [chosen, setChosen] = useState<{ shape: string; zoom: Zoom }>({ shape, zoom: 'fit' });
  return [chosen.shape === shape ? chosen.zoom : 'fit', (zoom: Zoom) => setChosen({ shape, zoom })];
}

/** The size of an element. */
function useSize(frame: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    // Measure the border box. Otherwise, a scroll bar that appears would change the fitted size.
    const measure = (): void =>
      setSize({ width: element.offsetWidth, height: element.offsetHeight });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [frame]);
  return size;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Changes the zoom and keeps one point of the picture in place: `at`, or the centre. */
function useZoomAround(
  frame: RefObject<HTMLElement | null>,
  scale: number,
  setZoom: (zoom: Zoom) => void,
): (next: number, at?: Point) => void {
  const held = useRef<{ at: Point; scroll: Point; before: number } | null>(null);
  const zoomAround = (next: number, at?: Point): void => {
    const element = frame.current;
    if (element === null) return;
    held.current = {
      at: at ?? { x: element.clientWidth / 2, y: element.clientHeight / 2 },
      scroll: { x: element.scrollLeft, y: element.scrollTop },
      before: scale,
    };
    setZoom(clampZoom(next));
  };
  // Scrolled when the picture has its new size, before it is painted.
  useLayoutEffect(() => {
    const element = frame.current;
    const hold = held.current;
    held.current = null;
    if (element === null || hold === null) return;
    const { at, scroll, before } = hold;
    element.scrollTo(
      scrollForZoom(scroll.x, at.x, before, scale),
      scrollForZoom(scroll.y, at.y, before, scale),
    );
  }, [frame, scale]);

  const latest = useRef({ zoomAround, scale });
  useEffect(() => {
    latest.current = { zoomAround, scale };
  });
  useEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const onWheel = (event: WheelEvent): void => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      const { left, top } = element.getBoundingClientRect();
      const at = { x: event.clientX - left, y: event.clientY - top };
      const { zoomAround: turn, scale: now } = latest.current;
      // One step of a mouse wheel is about 100 pixels, a pinch on a touchpad only a few.
      turn(zoomBy(now, -event.deltaY / 100), at);
    };
    // React's own wheel listeners are passive, so they could not prevent the page from zooming.
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [frame]);
  return zoomAround;
}

/** Pans the picture by dragging. */
function usePan(frame: RefObject<HTMLElement | null>) {
  const from = useRef<{ x: number; y: number; left: number; top: number } | null>(null);
  const [dragging, setDragging] = useState(false);
  const stop = (): void => {
    from.current = null;
    setDragging(false);
  };
  return {
    dragging,
    onPointerDown: (event: PointerEvent<HTMLElement>): void => {
      const element = frame.current;
      // The browser already scrolls on touch.
      if (event.button !== 0 || event.pointerType === 'touch' || element === null) return;
      element.setPointerCapture(event.pointerId);
      from.current = {
        x: event.clientX,
        y: event.clientY,
        left: element.scrollLeft,
        top: element.scrollTop,
      };
      setDragging(true);
    },
    onPointerMove: (event: PointerEvent<HTMLElement>): void => {
      const element = frame.current;
      if (from.current === null || element === null) return;
      const { x, y, left, top } = from.current;
      element.scrollTo(left - (event.clientX - x), top - (event.clientY - y));
    },
    onPointerUp: stop,
    onPointerCancel: stop,
  };
}
