import type { ReactNode } from 'react';
import { endpointKindHas } from '../../../design/model/schema/endpoint-traits.ts';
import type { ServiceAvailability } from '../../../verdict/analysis/exact/analysis.ts';
import {
  availabilityAndDowntime,
  roughDowntime,
  toPercent,
  withPartialOutageNote,
} from '../../../verdict/analysis/exact/availability-text.ts';
import {
  describeOwnDowntime,
  downtimeNotes,
  lacksZones,
} from '../../../verdict/analysis/exact/downtime-notes.ts';
import { availabilityFigure } from '../../../verdict/analysis/exact/figures.ts';
import type { FigureKey, Topology } from '../../../design/model/topology.ts';
import { useDocument, useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { testIds } from '../../ui/test-ids.ts';
import { Tooltip } from '../../ui/tooltip.tsx';
import { VisuallyHidden } from '../../ui/visually-hidden.tsx';
import styles from './verdict.module.css';
import { texts } from './texts.ts';

/** Availability of API writes. A click opens the details. */
export function AvailabilityChip(props: { availability: ServiceAvailability }): ReactNode {
  const { say } = useText();
  const set = useSession((state) => state.set);
  const { own } = props.availability;
  // For a design without zones, the chip omits the caveat about that. The canvas shows that there
  // are none, and the tooltip explains the effect.
  const downtime = useDocument(({ topology }) =>
    say(
      lacksZones(topology)
        ? withPartialOutageNote(roughDowntime(own), own)
        : describeOwnDowntime(topology, own),
    ),
  );
  return (
    <Tooltip
      content={<AvailabilityTooltip exact={say(availabilityAndDowntime(own.unavailability))} />}
    >
      <button
        type="button"
        className={styles['availability']}
        data-testid={testIds.availabilityChip}
        onClick={() => set({ panel: 'analysis' })}
      >
        {downtime}
        <VisuallyHidden>{` (${say(availabilityAndDowntime(own.unavailability))})`}</VisuallyHidden>
      </button>
    </Tooltip>
  );
}

/** The kinds of element whose assumed availability the tooltip lists, if the design has them. */
const mainFigures = [
  'zone',
  'host',
  'cloud-lb',
  'external-lb',
  'load-balancer',
  'control-plane',
  'etcd',
] as const;

function hasElementOfKind(topology: Topology, key: (typeof mainFigures)[number]): boolean {
  if (key === 'zone') return topology.failureDomains.some(({ kind }) => kind === key);
  if (key === 'host') return topology.hosts.length > 0;
  if (endpointKindHas(key, 'outside')) {
    return topology.endpoints.some(({ kind }) => kind === key);
  }
  return topology.components.some(({ kind }) => kind === key);
}

function AvailabilityTooltip({ exact }: { exact: string }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const uncounted = useDocument(({ topology }) =>
    downtimeNotes(topology, undefined)
      .map((note) => say(note))
      .join(' '),
  );
  const figures = useDocument(({ topology }) =>
    mainFigures.flatMap((key: FigureKey & (typeof mainFigures)[number]) =>
      hasElementOfKind(topology, key)
        ? [
            t('availability.figure', {
              what: t(`availability.${key}`),
              percent: toPercent(availabilityFigure(topology, key)),
            }),
          ]
        : [],
    ),
  );
  return (
    <span className={styles['explanation']}>
      <b>{exact}</b>
      <span>{t('availability.text')}</span>
      <span>{t('availability.figures', { figures: figures.join(t('comma')) })}</span>
      {uncounted !== '' && <span>{uncounted}</span>}
      <span>{t('availability.promise')}</span>
      <span className={styles['hint']}>{t('availability.press')}</span>
    </span>
  );
}
