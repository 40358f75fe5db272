/* oxlint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/no-noninteractive-tabindex -- a separator that moves is a widget, `hr` is not */
import { useRef, type KeyboardEvent, type PointerEvent, type ReactElement } from 'react';
import styles from './sheet.module.css';
import { snapPointAfterRelease, sheetShares, type SheetStop } from './sheet-stops.ts';

/** CSS pixels that a finger can move during a tap. */
const tapSlack = 6;

export interface SheetHandleProps {
  /** Accessible name, for example of the panel that it resizes. */
  label: string;
  /** Id of the sheet. */
  controls: string;
  /** `horizontal`: the sheet comes from the side. `vertical`: from below. */
  orientation: 'horizontal' | 'vertical';
  stop: SheetStop;
  /** Called with `null` when the user closes the sheet. */
  onStopChange: (stop: SheetStop | null) => void;
  /** Called while dragging with the sheet's share of the space, and with `null` at the end. */
  onDrag: (share: number | null) => void;
}

interface Grip {
  readonly from: number;
  readonly share: number;
  /** Available space in CSS pixels. */
  readonly extent: number;
  readonly last: { readonly share: number; readonly time: number };
  /** Change of the share per millisecond. */
  readonly speed: number;
  readonly moved: boolean;
}

/**
 * Handle of a sheet. Drag or flick it to resize or close the sheet, tap it or use the keyboard to
 * move to the next stop.
 */
export function SheetHandle({
  label,
  controls,
  orientation,
  stop,
  onStopChange,
  onDrag,
}: SheetHandleProps): ReactElement {
  const grip = useRef<Grip | null>(null);
  const vertical = orientation === 'vertical';
  const position = (event: PointerEvent): number => (vertical ? event.clientY : event.clientX);
  const larger = stop === 'peek' ? 'half' : 'full';
  const smaller = stop === 'full' ? 'half' : stop === 'half' ? 'peek' : null;

  const startDrag = (event: PointerEvent<HTMLElement>): void => {
    const room = event.currentTarget.parentElement?.getBoundingClientRect();
    if (event.button !== 0 || room === undefined) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const share = sheetShares[stop];
    grip.current = {
      from: position(event),
      share,
      extent: vertical ? room.height : room.width,
      last: { share, time: event.timeStamp },
      speed: 0,
      moved: false,
    };
  };
  const continueDrag = (event: PointerEvent): void => {
    const held = grip.current;
    if (held === null) return;
    const way = held.from - position(event);
    if (!held.moved && Math.abs(way) < tapSlack) return;
    const share = Math.max(0, Math.min(1, held.share + way / held.extent));
    const passed = Math.max(1, event.timeStamp - held.last.time);
    const speed = (share - held.last.share) / passed;
    grip.current = { ...held, last: { share, time: event.timeStamp }, speed, moved: true };
    onDrag(share);
  };
  const endDrag = (event: PointerEvent): void => {
    const held = grip.current;
    grip.current = null;
    if (held === null) return;
    onDrag(null);
    // If the finger rested before release, it is not a flick.
    const speed = event.timeStamp - held.last.time > 100 ? 0 : held.speed;
    const next = stop === 'full' ? 'half' : larger;
    onStopChange(held.moved ? snapPointAfterRelease(held.last.share, speed) : next);
  };
  const cancel = (): void => {
    if (grip.current === null) return;
    grip.current = null;
    onDrag(null);
  };

  const handleKeyDown = (event: KeyboardEvent): void => {
    const [more, less] = vertical ? ['ArrowUp', 'ArrowDown'] : ['ArrowLeft', 'ArrowRight'];
    const next = { [more]: larger, [less]: smaller, Home: 'peek', End: 'full', Enter: null }[
      event.key
    ] as SheetStop | null | undefined;
    if (next === undefined) return;
    event.preventDefault();
    onStopChange(next);
  };

  return (
    <div
      role="separator"
      className={styles['handle']}
      tabIndex={0}
      aria-label={label}
      aria-orientation={vertical ? 'horizontal' : 'vertical'}
      aria-controls={controls}
      aria-valuenow={Math.round(100 * sheetShares[stop])}
      aria-valuemin={0}
      aria-valuemax={100}
      data-full={stop === 'full' || undefined}
      onPointerDown={startDrag}
      onPointerMove={continueDrag}
      onPointerUp={endDrag}
      onPointerCancel={cancel}
      onKeyDown={handleKeyDown}
    />
  );
}
