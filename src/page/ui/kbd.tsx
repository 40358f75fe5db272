import type { ReactElement } from 'react';
import { cx } from './cx.ts';
import styles from './kbd.module.css';
import { formatShortcut, isApplePlatform } from './shortcut.ts';

export interface KbdProps {
  /** In the format of {@link formatShortcut}: `Mod+Shift+Z`. */
  shortcut: string;
  /** `plain`: for menus and tooltips. `cap`: drawn as a key, for running text. */
  look?: 'plain' | 'cap' | undefined;
  className?: string | undefined;
}

/** A shortcut with the key names of the user's keyboard. */
export function Kbd({ shortcut, look = 'plain', className }: KbdProps): ReactElement {
  return (
    <kbd className={cx(styles['kbd'], look === 'cap' && styles['cap'], className)}>
      {formatShortcut(shortcut, isApplePlatform())}
    </kbd>
  );
}
