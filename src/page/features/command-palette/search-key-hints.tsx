import type { ReactElement, ReactNode } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Kbd } from '../../ui/kbd.tsx';
import styles from './command-palette.module.css';
import { texts } from './texts.ts';

/** The footer of a search list, with the keyboard shortcuts to navigate, select and close. */
export function SearchKeyHints({ children }: { children?: ReactNode }): ReactElement {
  const t = useTexts(texts);
  return (
    <div className={styles['footer']}>
      <span className={styles['hint']}>
        <Kbd shortcut="ArrowUp" look="cap" />
        <Kbd shortcut="ArrowDown" look="cap" />
        {t('walk')}
      </span>
      <span className={styles['hint']}>
        <Kbd shortcut="Enter" look="cap" />
        {t('choose')}
      </span>
      <span className={styles['hint']}>
        <Kbd shortcut="Escape" look="cap" />
        {t('close')}
      </span>
      {children}
    </div>
  );
}
