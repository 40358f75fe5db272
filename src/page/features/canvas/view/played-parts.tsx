import { CircleAlert, Scissors, TriangleAlert, Unplug } from 'lucide-react';
import type { ReactElement } from 'react';
import { describeDisconnection, describeFailureState } from '../scene/describe.ts';
import type { PlayedShape } from '../../../../verdict/analysis/scenario/played-scene.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import styles from './played.module.css';
import { texts } from '../texts.ts';

const fateIcons = {
  unreachable: Unplug,
  unusable: TriangleAlert,
  impaired: CircleAlert,
};

/**
 * The warning icon of a shape that is unreachable, unusable or impaired in a simulation. Failed
 * shapes get none, because they are struck through.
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
 * Marks the host that took over in a failover, and says after how long. Only the tooltip names the
 * VIP, so that the badge is never wider than the narrowest card.
 */
export function TakeoverBadge({ played: { holds, takes } }: { played: PlayedShape }): ReactElement {
  const t = useTexts(texts);
  return (
    <span className={styles['address']} title={holds && t('simulation.holds', { names: holds })}>
      {takes === undefined || holds === undefined
        ? t('simulation.takesOver')
        : t('simulation.holdsAfter', { time: Math.ceil(takes.max) })}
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

/** Marks a zone that has lost its only uplink. */
export function UnreachableBadge({ played }: { played: PlayedShape }): ReactElement {
  const t = useTexts(texts);
  return (
    <span className={styles['cut']} title={describeFailureState(played, t)}>
      <Unplug size={12} aria-hidden />
      <span>{t('simulation.unreachable')}</span>
    </span>
  );
}
