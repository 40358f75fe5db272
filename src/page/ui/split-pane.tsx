/* oxlint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/no-noninteractive-tabindex -- a separator that moves is a widget, `hr` is not */
import {
  useId,
  useRef,
  useState,
  type CSSProperties,
  type KeyboardEvent,
  type PointerEvent,
  type ReactElement,
  type ReactNode,
} from 'react';
import { cx } from './cx.ts';
import { SheetHandle, type SheetHandleProps } from './sheet-handle.tsx';
import { sheetShares } from './sheet-stops.ts';
import styles from './split-pane.module.css';
import { testIds } from './test-ids.ts';
import { useSheetFocus } from './use-sheet-focus.ts';

/** Pixels per press of an arrow key. Four times as many with Shift. */
const STEP = 16;

export interface SplitPaneProps {
  /** Accessible name of the separator, for example of the panel that it resizes. */
  label: string;
  /** `horizontal`: the panes are side by side. `vertical`: one is above the other. */
  orientation?: 'horizontal' | 'vertical' | undefined;
  /** The pane that has the size `size`. The other one gets the rest. */
  sized?: 'first' | 'second' | undefined;
  /** Size of the sized pane in CSS pixels. */
  size: number;
  min: number;
  max: number;
  /** Minimum size of the other pane, even if `max` allows more. */
  minRest?: number | undefined;
  onSizeChange: (size: number) => void;
  /** Hides the sized pane. The separator stays, to bring it back. */
  collapsed?: boolean | undefined;
  /** Called for a double click or Enter on the separator. Without it, the pane cannot collapse. */
  onCollapsedChange?: ((collapsed: boolean) => void) | undefined;
  /** The sized pane covers the other one, so there is no separator. */
  cover?: boolean | undefined;
  /** The sized pane lies over the other one, and is only as high as its content. */
  floating?: boolean | undefined;
  /** On a small screen, the second pane is a sheet with a few fixed sizes. */
  sheet?: Pick<SheetHandleProps, 'stop' | 'onStopChange'> | undefined;
  first: ReactNode;
  second: ReactNode;
}

/** Two panes with a separator that can be moved by pointer or keyboard. */
export function SplitPane({
  label,
  orientation = 'horizontal',
  sized = 'first',
  size,
  min,
  max,
  minRest = 120,
  onSizeChange,
  collapsed = false,
  onCollapsedChange,
  cover = false,
  floating = false,
  sheet,
  first,
  second,
}: SplitPaneProps): ReactElement {
  const id = useId();
  const root = useRef<HTMLDivElement>(null);
  const drag = useRef<{ from: number; size: number } | null>(null);
  const [dragging, setDragging] = useState(false);
  const [drawnTo, setDrawnTo] = useState<number | null>(null);
  const pane = useSheetFocus(sheet !== undefined && !collapsed);
  const horizontal = orientation === 'horizontal';
  const sign = sized === 'first' ? 1 : -1;

  /** Limits a size to the current space, which can be smaller than `max`. */
  const clamp = (wanted: number): number => {
    const box = root.current?.getBoundingClientRect();
    const extent = (horizontal ? box?.width : box?.height) ?? 0;
    const most = extent > 0 ? Math.min(max, extent - minRest) : max;
    return Math.round(Math.max(min, Math.min(most, wanted)));
  };
  const resize = (wanted: number): void => {
    const next = clamp(wanted);
    if (next !== size) onSizeChange(next);
  };
  const position = (event: PointerEvent): number => (horizontal ? event.clientX : event.clientY);

  const start = (event: PointerEvent<HTMLElement>): void => {
    if (event.button !== 0 || collapsed) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    drag.current = { from: position(event), size };
    setDragging(true);
  };
  const move = (event: PointerEvent): void => {
    if (drag.current) resize(drag.current.size + sign * (position(event) - drag.current.from));
  };
  const stop = (): void => {
    drag.current = null;
    setDragging(false);
  };

  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && onCollapsedChange) {
      event.preventDefault();
      onCollapsedChange(!collapsed);
      return;
    }
    if (collapsed) return;
    const step = event.shiftKey ? 4 * STEP : STEP;
    const [less, more] = horizontal ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
    const wanted = {
      [less]: size - sign * step,
      [more]: size + sign * step,
      Home: min,
      End: max,
    }[event.key];
    if (wanted === undefined) return;
    event.preventDefault();
    resize(wanted);
  };

  const bounded: CSSProperties = sheet
    ? { flexBasis: `calc(${100 * (drawnTo ?? sheetShares[sheet.stop])}% - var(--sheet-handle))` }
    : horizontal
      ? { width: size, maxWidth: `calc(100% - ${minRest}px)` }
      : { height: size, maxHeight: `calc(100% - ${minRest}px)` };
  const over = !collapsed && (cover || (sheet?.stop === 'full' && drawnTo === null));
  const sizedPane = (children: ReactNode): ReactElement => (
    <div
      ref={pane}
      id={id}
      tabIndex={sheet && -1}
      className={cx(styles['sized'], sheet && styles['sheet'])}
      data-over={over || undefined}
      data-sheet={(sheet && !collapsed) || undefined}
      data-dragging={drawnTo !== null || undefined}
      style={over ? {} : bounded}
      hidden={collapsed}
      data-passing
    >
      {children}
    </div>
  );
  const rest = (children: ReactNode): ReactElement => (
    <div className={styles['rest']} inert={over}>
      {children}
    </div>
  );
  const separator = sheet ? (
    !collapsed && (
      <SheetHandle
        {...sheet}
        label={label}
        controls={id}
        orientation={orientation}
        onDrag={setDrawnTo}
      />
    )
  ) : (
    <div
      role="separator"
      className={cx(styles['separator'], collapsed && styles['collapsed'])}
      tabIndex={0}
      hidden={cover || (floating && collapsed)}
      aria-label={label}
      aria-orientation={horizontal ? 'vertical' : 'horizontal'}
      aria-controls={id}
      aria-valuenow={collapsed ? 0 : size}
      aria-valuemin={onCollapsedChange ? 0 : min}
      aria-valuemax={max}
      data-passing
      data-testid={testIds.splitSeparator}
      data-dragging={dragging || undefined}
      onPointerDown={start}
      onPointerMove={move}
      onPointerUp={stop}
      onLostPointerCapture={stop}
      onKeyDown={press}
      onDoubleClick={() => onCollapsedChange?.(!collapsed)}
    />
  );
  return (
    <div
      ref={root}
      className={cx(styles['split'], !horizontal && styles['vertical'])}
      data-floating={floating || undefined}
      style={floating ? ({ '--size': `${size}px` } as CSSProperties) : undefined}
    >
      {sized === 'first' ? sizedPane(first) : rest(first)}
      {separator}
      {sized === 'second' ? sizedPane(second) : rest(second)}
    </div>
  );
}
