import { ArrowUpDown, FolderOpen } from 'lucide-react';
import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import { verbatim, type Message } from '../../../design/model/message.ts';
import { alignIdsForComparison } from '../../../import/open/same-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import {
  externalComparedState,
  isExternalState,
  now,
  type ComparedState,
  type ShownComparison,
} from '../../store/comparison.ts';
import { comparisonIn } from '../../store/mode.ts';
import { Failure } from '../../ui/failure.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { BareSelect } from '../../ui/select.tsx';
import styles from './changes.module.css';
import { texts } from './texts.ts';
import {
  toComparisonSource,
  useComparisonSources,
  versionId,
  type DesignOrigins,
  type ComparisonSource,
} from './use-sources.ts';
import { useVersions } from './use-versions.ts';
import { VersionDetails } from './version-details.tsx';

const sides = ['before', 'after'] as const;
type Side = (typeof sides)[number];

type Reading = Awaited<ReturnType<ComparisonSource['read']>>;

const chooser = 'choose a file';

/** How many saved versions a plan offers as its start. “From” has the others. */
const mostRivals = 3;

/**
 * The “From” and “To” selectors of a comparison. Each offers the open design, its versions and
 * earlier states, other designs and files.
 */
export function ComparisonSidePicker(props: {
  comparison: ShownComparison;
  places: DesignOrigins;
}): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const { comparison, places } = props;
  const versions = useVersions(places.versions);
  const known = useComparisonSources(places.storage, versions.list);
  const [files, setFiles] = useState<readonly ComparedState[]>([]);
  const [problem, setProblem] = useState<Message | null>(null);
  // Remembers compared states that came from a file, a link or pasted text, so that they stay in
  // the list after the user chooses another one.
  const unlisted = sides
    .map((side) => comparison[side])
    .filter(isExternalState)
    .filter(({ id }) => !files.some((file) => file.id === id));
  if (unlisted.length > 0) setFiles([...files, ...unlisted]);
  const listed = [
    ...(known ?? [toComparisonSource(now)]),
    ...files.map((file) => toComparisonSource(file)),
  ];

  const aligned = (state: ComparedState): ComparedState => ({
    ...state,
    topology: state.topology && alignIdsForComparison(state.topology, document.getState().topology),
  });
  const setSide = (side: Side, state: ComparedState, notes: readonly Message[] = []): void => {
    const shown = comparisonIn(session.getState());
    if (shown === null) return;
    const { before, after, tab = 'changes' } = shown;
    setProblem(null);
    const mayRun = side === 'after' && shown.mayRun ? { mayRun: shown.mayRun } : {};
    session.getState().compare({ before, after, tab, notes, ...mayRun, [side]: aligned(state) });
  };
  const applyLoadedSource = (
    side: Side,
    { id, name }: ComparisonSource,
    reading: Reading,
  ): void => {
    if (reading.ok) setSide(side, { id, name, topology: reading.topology });
    else setProblem(reading.message);
  };
  const addFiles = async (side: Side): Promise<void> => {
    const chosen = await places.chooseFiles(document.getState().topology);
    if (chosen?.ok === false) setProblem(chosen.message);
    if (chosen?.ok !== true) return;
    const added = chosen.designs.map(({ name, topology }) =>
      externalComparedState(verbatim(name), topology),
    );
    setFiles([...files, ...added]);
    if (added[0] !== undefined) setSide(side, added[0], chosen.notes);
  };
  /** Starts from the first of `sources`, and leaves it to a plan to ask whether another one runs. */
  const applyLikelySources = (sources: ComparisonSource[], readings: Reading[]): void => {
    applyLoadedSource('before', sources[0]!, readings[0]!);
    const mayRun = sources.flatMap(({ id, name }, at) => {
      const reading = readings[at]!;
      return reading.ok ? aligned({ id, name, topology: reading.topology }) : [];
    });
    const shown = comparisonIn(session.getState());
    if (shown !== null && mayRun.length > 1) session.getState().compare({ ...shown, mayRun });
  };
  const preselectBeforeSide = useEffectEvent(() => {
    const first = known?.[1];
    const isUnchosen = sides.every((side) => comparison[side] === now);
    if (first === undefined || first.isOnlyOnRequest || !isUnchosen) return;
    const rivals = known?.filter(({ isRival }) => isRival) ?? [];
    const sources = [first, ...rivals.slice(0, mostRivals)];
    void Promise.all(sources.map((each) => each.read())).then((readings) =>
      applyLikelySources(sources, readings),
    );
  });
  const isRead = known !== null;
  useEffect(() => {
    if (isRead) preselectBeforeSide();
  }, [isRead]);

  const version = versions.list?.find((each) =>
    sides.some((side) => comparison[side].id === versionId(each)),
  );
  const swap = (): void => {
    const { before, after, decided: _, mayRun: __, ...rest } = comparison;
    session.getState().compare({ ...rest, before: after, after: before });
  };
  return (
    <div className={styles['states']} aria-busy={!isRead}>
      {sides.map((side) => {
        const shown = comparison[side];
        const all = listed.some(({ id }) => id === shown.id)
          ? listed
          : [...listed, toComparisonSource(shown)];
        return (
          <div key={side} className={styles['state']}>
            <span aria-hidden>{t(side)}</span>
            <BareSelect
              label={t(side)}
              value={shown.id}
              options={[
                ...all.map(({ id, name, icon, note }) => ({
                  value: id,
                  label: say(name),
                  icon,
                  note,
                })),
                { value: chooser, label: t('addFile'), icon: FolderOpen },
              ]}
              onChange={(id) => {
                const source = all.find((each) => each.id === id);
                if (source === undefined) void addFiles(side);
                else void source.read().then((reading) => applyLoadedSource(side, source, reading));
              }}
            />
          </div>
        );
      })}
      <IconButton
        icon={ArrowUpDown}
        size="s"
        className={styles['swap']}
        label={t('swap')}
        onClick={swap}
      />
      <div className={styles['below']}>
        {problem !== null && <Failure>{say(problem)}</Failure>}
        <VersionDetails version={version} versions={versions} />
      </div>
    </div>
  );
}
