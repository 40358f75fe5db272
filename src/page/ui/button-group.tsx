import { useRef, type MouseEvent, type ReactNode } from 'react';
import styles from './button-group.module.css';
import { Button } from './button.tsx';
import { cx } from './cx.ts';

interface ButtonGroupProps {
  /** The group's name for screen readers. */
  readonly label: string;
  readonly buttons: readonly {
    readonly label: string;
    readonly title?: string | undefined;
    readonly disabled?: boolean | undefined;
    readonly onSelect: () => void;
  }[];
  readonly className?: string | undefined;
}

/**
 * Small buttons that are replaced by others after a click. The focus moves to the group, so that the
 * keyboard continues from here, and a repeated key or a double-click does not hit the next button.
 */
export function ButtonGroup({ label, buttons, className }: ButtonGroupProps): ReactNode {
  const group = useRef<HTMLFieldSetElement>(null);
  const select = (onSelect: () => void) => (event: MouseEvent) => {
    if (event.detail > 1) return;
    group.current?.focus();
    onSelect();
  };
  return (
    <fieldset
      ref={group}
      aria-label={label}
      tabIndex={-1}
      className={cx(styles['group'], className)}
    >
      {buttons.map(({ label: text, onSelect, ...rest }) => (
        <Button key={text} size="s" {...rest} onClick={select(onSelect)}>
          <span>{text}</span>
        </Button>
      ))}
    </fieldset>
  );
}
