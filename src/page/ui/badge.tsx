import type { ReactElement, ReactNode } from 'react';
import styles from './badge.module.css';
import { cx } from './cx.ts';
import type { IconComponent } from './icon.ts';
import type { IconSeverity } from './severity-icon.tsx';
import { VisuallyHidden } from './visually-hidden.tsx';

/** Colours of badges and similar small marks. */
export type Tone = IconSeverity | 'neutral' | 'accent' | 'etcd';

export interface BadgeProps {
  tone?: Tone | undefined;
  icon?: IconComponent | undefined;
  title?: string | undefined;
  children: ReactNode;
}

/** A small rounded label with a count or a few words. */
export function Badge({ tone = 'neutral', icon: Icon, title, children }: BadgeProps): ReactElement {
  return (
    <span className={cx(styles['badge'], styles[tone])} title={title}>
      {/* Without this space, screen readers join the badge and the text before it. */}
      <VisuallyHidden>{'\u00a0'}</VisuallyHidden>
      {Icon && <Icon size={12} aria-hidden />}
      {children}
    </span>
  );
}
