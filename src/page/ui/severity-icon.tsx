import { CircleCheck, Info, OctagonX, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import { cx } from './cx.ts';
import styles from './severity-icon.module.css';

/** Severities, worst first. `ok` means that there is no problem. */
export type IconSeverity = 'error' | 'warning' | 'info' | 'ok';

export const severityIcons = {
  error: OctagonX,
  warning: TriangleAlert,
  info: Info,
  ok: CircleCheck,
};

export interface SeverityIconProps {
  severity: IconSeverity;
  /** Accessible name, if there is no text next to the icon. */
  label?: string | undefined;
  size?: number | undefined;
  className?: string | undefined;
}

/** Shows a severity by shape and colour. */
export function SeverityIcon({
  severity,
  label,
  size = 15,
  className,
}: SeverityIconProps): ReactElement {
  const Icon = severityIcons[severity];
  const name =
    label === undefined ? { 'aria-hidden': true } : { role: 'img' as const, 'aria-label': label };
  return <Icon size={size} className={cx(styles['icon'], styles[severity], className)} {...name} />;
}
