import type { KeyboardEvent, ReactElement, ReactNode } from 'react';
import { cx } from './cx.ts';
import { isShown } from './is-shown.ts';
import styles from './toolbar.module.css';

const FOCUSABLE = 'button:not(:disabled), a[href], [role="radio"], [role="combobox"]';

export interface ToolbarProps {
  /** Accessible name. */
  label: string;
  orientation?: 'horizontal' | 'vertical' | undefined;
  className?: string | undefined;
  children: ReactNode;
}

/**
 * A row of controls. Besides Tab, the arrow keys, Home and End move between its buttons. Text
 * fields inside keep their own keys.
 */
export function Toolbar({
  label,
  orientation = 'horizontal',
  className,
  children,
}: ToolbarProps): ReactElement {
  return (
    <div
      role="toolbar"
      tabIndex={-1}
      aria-label={label}
      aria-orientation={orientation}
      className={cx(styles['toolbar'], orientation === 'vertical' && styles['vertical'], className)}
      onKeyDown={(event) => moveFocusByKey(event, FOCUSABLE, [orientation])}
    >
      {children}
    </div>
  );
}

const arrows = {
  horizontal: { ArrowLeft: -1, ArrowRight: 1 },
  vertical: { ArrowUp: -1, ArrowDown: 1 },
};

/** Handles the arrow keys of `axes`, Home and End for the elements that match `selector` in a toolbar. */
export function moveFocusByKey(
  event: KeyboardEvent,
  selector: string,
  axes: readonly (keyof typeof arrows)[],
): void {
  if (event.defaultPrevented || !(event.target instanceof HTMLButtonElement)) return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)].filter(isShown);
  const at = stops.indexOf(event.target);
  const steps: Record<string, number> = Object.assign(
    { Home: -at, End: -at - 1 },
    ...axes.map((axis) => arrows[axis]),
  );
  const step = steps[event.key];
  if (at < 0 || step === undefined) return;
  event.preventDefault();
  stops.at((at + step) % stops.length)?.focus();
}
