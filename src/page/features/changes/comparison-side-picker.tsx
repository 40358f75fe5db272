import { ArrowUpDown, FolderOpen } from 'lucide-react';
import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import { verbatim, type Message } from '../../../design/model/message.ts';
import { alignIdsForComparison } from '../../../import/open/same-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { knownRunningVersion, versionToCompare } from '../../platform/storage/running-version.ts';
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
import type { Versions } from './use-versions.ts';
import { VersionDetails } from './version-details.tsx';

const sides = ['before', 'after'] as const;
type Side = (typeof sides)[number];

const chooser = 'choose a file';

/**
 * The “From” and “To” selectors of a comparison. Each offers the open design, its versions and
 * earlier states, other designs and files.
 */
export function ComparisonSidePicker(props: {
  comparison: ShownComparison;
  places: DesignOrigins;
  versions: Versions;
}): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const { comparison, places, versions } = props;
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
  const setSide = (side: Side, state: ComparedState, more: Partial<ShownComparison> = {}): void => {
    const shown = comparisonIn(session.getState());
    if (shown === null) return;
    const { before, after, tab = 'changes' } = shown;
    setProblem(null);
    const unconfirmed = side === 'after' ? shown.unconfirmed : undefined;
    const next = { before, after, tab, unconfirmed, ...more, [side]: aligned(state) };
    session.getState().compare(next);
  };
  const loadSource = (
    side: Side,
    { id, name, read }: ComparisonSource,
    more?: Partial<ShownComparison>,
  ): Promise<void> =>
    read().then((reading) =>
      reading.ok
        ? setSide(side, { id, name, topology: reading.topology }, more)
        : setProblem(reading.message),
    );
  const addFiles = async (side: Side): Promise<void> => {
    const chosen = await places.chooseFiles(document.getState().topology);
    if (chosen?.ok === false) setProblem(chosen.message);
    if (chosen?.ok !== true) return;
    const added = chosen.designs.map(({ name, topology }) =>
      externalComparedState(verbatim(name), topology),
    );
    setFiles([...files, ...added]);
    if (added[0] !== undefined) setSide(side, added[0], { notes: chosen.notes ?? [] });
  };
  const preselectBeforeSide = useEffectEvent(() => {
    if (sides.some((side) => comparison[side] !== now)) return;
    const list = versions.list ?? [];
    const likely = versionToCompare(list, document.getState().topology);
    // Without a version, the second entry is the state in which the design was opened.
    const source = likely ? known?.find(({ id }) => id === versionId(likely)) : known?.[1];
    if (source === undefined || source.isOnlyOnRequest) return;
    const isKnown = knownRunningVersion(list) !== undefined;
    void loadSource('before', source, { unconfirmed: isKnown ? undefined : source.id });
  });
  const isRead = known !== null;
  useEffect(() => {
    if (isRead) preselectBeforeSide();
  }, [isRead]);

  const version = versions.list?.find((each) =>
    sides.some((side) => comparison[side].id === versionId(each)),
  );
  const swap = (): void => {
    const { before, after, decided: _, ...rest } = comparison;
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
                void (source === undefined ? addFiles(side) : loadSource(side, source));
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
