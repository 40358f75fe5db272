import { CircleAlert, Scissors, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import { describeDisconnection, describeFailureState } from '../scene/describe.ts';
import type { PlayedShape } from '../../../../verdict/analysis/scenario/played-scene.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import styles from './played.module.css';
import { texts } from '../texts.ts';

const fateIcons = {
  unusable: TriangleAlert,
  impaired: CircleAlert,
};

/**
 * The warning icon of a shape that is unusable or impaired in a simulation. Failed shapes get none,
 * because they are struck through.
 */
export function SimulationWarningIcon(props: {
  played: PlayedShape;
  fate: NonNullable<PlayedShape['fate']>;
}): ReactElement | null {
  const t = useTexts(texts);
  const { fate } = props;
  if (fate === 'failed' || fate === 'dead') return null;
  const Icon = fateIcons[fate];
  return (
    <span className={styles['mark']} title={describeFailureState(props.played, t)}>
      <Icon size={15} aria-hidden />
    </span>
  );
}

/**
 * Shows the address that a shape took over in a failover, and after how long. A load balancer
 * device holds no address, so it shows only “takes over”.
 */
export function TakeoverBadge({ played }: { played: PlayedShape }): ReactElement | null {
  const t = useTexts(texts);
  const { holds, took, takes } = played;
  if (took !== true) return null;
  if (holds === undefined)
    return <span className={styles['address']}>{t('simulation.takesOver')}</span>;
  return (
    <span className={styles['address']}>
      {takes === undefined
        ? holds
        : t('simulation.holdsAfter', { names: holds, time: Math.ceil(takes.max) })}
    </span>
  );
}

/** Marks a location that cannot reach others. */
export function PartitionBadge({ cutFrom }: { cutFrom: string }): ReactElement {
  const t = useTexts(texts);
  const text = describeDisconnection(cutFrom, t);
  return (
    <span className={styles['cut']} title={text}>
      <Scissors size={12} aria-hidden />
      <span>{text}</span>
    </span>
  );
}
