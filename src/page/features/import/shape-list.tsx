import { RotateCcw } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import type { ImportedShape } from '../../../import/importer.ts';
import { placeNames, type Correction } from '../../../import/mermaid/corrections.ts';
import { componentKinds, failureDomainKinds } from '../../../design/model/topology.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { message } from '../../../design/model/message.ts';
import { CountInput } from '../../fields/count-input.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Badge, type Tone } from '../../ui/badge.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './import.module.css';
import { importedKindLabel } from './imported-kind-label.ts';
import { texts } from './texts.ts';

const pageSize = 150;
/** Maximum number of hosts to choose from. Each row has the list, so a long one is slow. */
const mostPlaces = 60;

const partReadings = [
  'load-balancer',
  'control-plane',
  'control-plane+etcd',
  'etcd',
  'worker',
  'vip',
  'kube-vip',
  'cloud-lb',
  'external-lb',
  'node-proxy',
  'dns',
] as const;

const tones: Readonly<Record<ImportedShape['confidence'], Tone>> = {
  sure: 'neutral',
  likely: 'info',
  guess: 'warning',
};

/** The most components or endpoints that one shape can stand for. */
const mostOfShape = 64;

type Filter = 'all' | 'doubtful' | 'notes';

const filters: Readonly<Record<Filter, (shape: ImportedShape) => boolean>> = {
  all: () => true,
  doubtful: ({ confidence, readAs }) => confidence !== 'sure' && readAs !== 'inside',
  notes: ({ readAs }) => readAs === 'note' || readAs === 'inside',
};

type Corrections = ReadonlyMap<string, Correction>;

export interface ShapeListProps {
  readonly shapes: readonly ImportedShape[];
  readonly corrections: Corrections;
  /** Whether the design was edited since it was read. */
  readonly isEdited: boolean;
  readonly onChange: (corrections: Corrections) => void;
}

/** Shows how each shape of a drawing was interpreted and why, with controls to correct it. */
export function ShapeList({ shapes, corrections, isEdited, onChange }: ShapeListProps): ReactNode {
  const t = useTexts(texts);
  const [filter, setFilter] = useState<Filter>('all');
  const [shown, setShown] = useState(pageSize);
  // Keep corrected rows visible, although they are no longer uncertain.
  const rows = shapes.filter((shape) => filters[filter](shape) || corrections.has(shape.node));
  const machines = shapes.filter(isHostCandidate).slice(0, mostPlaces);
  const zones = shapes.filter(({ box, readAs }) => box && isDomain(readAs)).slice(0, mostPlaces);
  const correct = (node: string, said: Said | null): void => {
    const next = new Map(corrections);
    if (said === null) next.delete(node);
    else next.set(node, { ...corrections.get(node), ...said, node });
    onChange(next);
  };
  return (
    <section>
      <h3>{t('shapes')}</h3>
      <SegmentedControl
        size="s"
        label={t('show')}
        value={filter}
        onChange={setFilter}
        segments={(['all', 'doubtful', 'notes'] as const).map((value) => ({
          value,
          label: t(`filter.${value}`, { count: shapes.filter(filters[value]).length }),
        }))}
      />
      {isEdited && <p className={styles['quiet']}>{t('edited')}</p>}
      <fieldset className={styles['shapes']} aria-label={t('shapes')} disabled={isEdited}>
        <ul>
          {rows.slice(0, shown).map((shape) => (
            <ShapeRow
              key={shape.node}
              shape={shape}
              isCorrected={corrections.has(shape.node)}
              machines={machines}
              zones={zones}
              onCorrect={(said) => correct(shape.node, said)}
            />
          ))}
        </ul>
      </fieldset>
      {rows.length > shown && (
        <Button size="s" onClick={() => setShown(shown + pageSize)}>
          {t('more', { count: rows.length - shown })}
        </Button>
      )}
    </section>
  );
}

type Said = Omit<Correction, 'node'>;

function ShapeRow(props: {
  shape: ImportedShape;
  isCorrected: boolean;
  machines: readonly ImportedShape[];
  zones: readonly ImportedShape[];
  /** Null removes the correction. */
  onCorrect: (said: Said | null) => void;
}): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { shape, isCorrected, machines, zones, onCorrect } = props;
  const { node, readAs, count, confidence, alternatives } = shape;
  const name = nameOf(shape);
  const places = isComponentOrEndpoint(readAs) && !shape.box;
  const zoned = zones.length > 0 && (places || readAs === 'host' || isComponentOrEndpoint(readAs));
  return (
    <li data-corrected={isCorrected || undefined}>
      <span>
        <b>{shape.label.replaceAll('\n', ' ') || name}</b>{' '}
        {confidence !== 'sure' && (
          <Badge tone={tones[confidence]}>{t(`confidence.${confidence}`)}</Badge>
        )}
      </span>
      <span className={styles['cells']}>
        <select
          aria-label={t('readAsOf', { name })}
          value={readAs}
          onChange={(event) => onCorrect({ as: event.target.value })}
        >
          {kindChoicesOf(shape).map((choice) => (
            <option key={choice} value={choice} disabled={choice === 'inside'}>
              {importedKindLabel(choice, t)}
            </option>
          ))}
        </select>
        {isComponentOrEndpoint(readAs) && (
          <CountInput
            label={t('countOf', { name })}
            value={count}
            most={mostOfShape}
            refusal={message(
              { en: 'Enter a whole number from 1 to {most}.' },
              { most: mostOfShape },
            )}
            write={(wanted) => onCorrect({ count: wanted })}
          />
        )}
        {places && isHostOrComponent(readAs) && (
          <HostOrZoneSelect
            label={t('hostOf', { name })}
            none={t('ownHost')}
            value={shape.host ?? ''}
            places={machines.filter((machine) => machine.node !== node)}
            all={shape.host}
            onChange={(host) => onCorrect({ host })}
          />
        )}
        {zoned && isHostOrComponent(readAs) && (
          <HostOrZoneSelect
            label={t('zoneOf', { name })}
            none={t('noZone')}
            value={shape.zone ?? ''}
            places={zones}
            all={shape.zone}
            onChange={(zone) => onCorrect({ zone })}
          />
        )}
        {isCorrected && (
          <IconButton
            size="s"
            icon={RotateCcw}
            label={t('takeBack', { name })}
            onClick={() => onCorrect(null)}
          />
        )}
      </span>
      <span className={styles['quiet']}>
        {say(shape.evidence)}
        {alternatives.length > 0 &&
          ` ${t('orElse', { names: alternatives.map((each) => importedKindLabel(each, t)).join(t('comma')) })}`}
      </span>
    </li>
  );
}

function HostOrZoneSelect(props: {
  label: string;
  none: string;
  value: string;
  places: readonly ImportedShape[];
  /** The chosen location, if it is missing from the shortened list. */
  all: string | undefined;
  onChange: (node: string) => void;
}): ReactNode {
  const { label, none, value, places, all, onChange } = props;
  const known = value === '' || places.some(({ node }) => node === value);
  return (
    <select aria-label={label} value={value} onChange={(event) => onChange(event.target.value)}>
      <option value="">{none}</option>
      {!known && <option value={value}>{all}</option>}
      {places.map((place) => (
        <option key={place.node} value={place.node}>
          {nameOf(place)}
        </option>
      ))}
    </select>
  );
}

function nameOf({ label, node }: ImportedShape): string {
  const line = label.replaceAll('\n', ' ').slice(0, 80);
  return line === '' ? node : line;
}

function kindChoicesOf({ box, readAs }: ImportedShape): readonly string[] {
  const choices = box ? [...placeNames, ...partReadings, 'note'] : [...partReadings, 'note'];
  return choices.some((choice) => choice === readAs) ? choices : [readAs, ...choices];
}

function isDomain(readAs: string): boolean {
  return failureDomainKinds.some((kind) => kind === readAs);
}

function isComponentOrEndpoint(readAs: string): boolean {
  return readAs.split('+').every((each) => partReadings.some((reading) => reading === each));
}

function isHostOrComponent(readAs: string): boolean {
  return (
    readAs === 'host' ||
    readAs.split('+').some((each) => componentKinds.some((kind) => kind === each))
  );
}

/** Whether a shape is a host or a component that others can share a host with. */
function isHostCandidate(shape: ImportedShape): boolean {
  return (
    shape.readAs === 'host' ||
    (isComponentOrEndpoint(shape.readAs) &&
      isHostOrComponent(shape.readAs) &&
      shape.host === undefined)
  );
}
