import type { ReactElement } from 'react';
import { shareText } from '../../../../verdict/analysis/exact/availability-text.ts';
import styles from './heat.module.css';

/** A shape's share of the downtime as a number, so that colour is not the only sign. */
export function HeatMark({ share }: { share: number }): ReactElement {
  return <span className={styles['mark']}>{shareText(share)}</span>;
}
