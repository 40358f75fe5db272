import { useCallback, useEffect, useState } from 'react';
import type { Topology } from '../../../design/model/topology.ts';
import { newVersion } from '../../platform/storage/new-version.ts';
import { useDateTimeFormat } from '../../platform/react/use-date-time-format.ts';
import { useDocument, useText } from '../../platform/react/workspace.tsx';
import { saveExportAsVersion } from '../../platform/storage/save-export-as-version.ts';
import { storageErrorMessage } from '../../platform/storage/storage-fault.ts';
import {
  TooManyVersionsError,
  versionLimits,
  type StoredVersion,
  type VersionStorage,
} from '../../platform/storage/version-storage.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { texts } from './texts.ts';

/** The maximum length of a version's name and note, in characters. */
export const longest = { name: 120, note: 2000 } as const;

type Words = Pick<StoredVersion, 'name' | 'note'>;

export interface Versions {
  /** Newest first. Null while loading. */
  readonly list: readonly StoredVersion[] | null;
  /** Why the versions cannot be read or changed. Null if they can. */
  readonly problem: string | null;
  /** Saves a state as a version. Resolves to an error message or, on success, to null. */
  readonly keep: (topology: Topology, words: Words) => Promise<string | null>;
  readonly describe: (version: StoredVersion, words: Words) => void;
  /** Remembers that the cluster runs `version`, and no other one of `list`. */
  readonly setRunning: (version: StoredVersion) => void;
  /** Saves the target of a plan that was downloaded or copied, because it may be running next time. */
  readonly keepPlanTarget: (topology: Topology) => void;
  readonly remove: (version: StoredVersion) => void;
  /** Restores a deleted version. */
  readonly putBack: (version: StoredVersion) => void;
}

/** The versions of the open design. */
export function useVersions(storage: VersionStorage): Versions {
  const t = useTexts(texts);
  const { say } = useText();
  const designId = useDocument((state) => state.designId);
  const [list, setList] = useState<readonly StoredVersion[] | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const time = useDateTimeFormat();
  const reload = useCallback(() => {
    const withDefaultName = (version: StoredVersion): StoredVersion =>
      version.origin === 'export' && version.name === ''
        ? { ...version, name: t('version.exported', { date: time(version.savedAt) }) }
        : version;
    return storage.list(designId).then(
      (all) => setList(all.map(withDefaultName)),
      (error: unknown) => {
        setList([]);
        setProblem(t('version.unreadable', { error: say(storageErrorMessage(error)) }));
      },
    );
  }, [storage, designId, t, say, time]);
  useEffect(() => void reload(), [reload]);
  const reloadAfter = (
    made: Promise<void>,
    failure: 'unchanged' | 'answerNotKept' | 'targetNotKept' = 'unchanged',
  ): void => {
    setProblem(null);
    void made
      .catch((error: unknown) =>
        setProblem(t(`version.${failure}`, { error: say(storageErrorMessage(error)) })),
      )
      .then(reload);
  };
  const saveVersion: Versions['keep'] = async (topology, words) => {
    try {
      await storage.add(newVersion(designId, topology, { ...words, origin: 'user' }));
      await reload();
      return null;
    } catch (error) {
      return error instanceof TooManyVersionsError
        ? t('version.tooMany', { count: versionLimits.byHand })
        : t('version.notKept', { error: say(storageErrorMessage(error)) });
    }
  };
  return {
    list,
    problem,
    keep: saveVersion,
    describe: ({ id }, words) => reloadAfter(storage.describe(id, words)),
    setRunning: (version) => reloadAfter(storage.setRunning(version, list ?? []), 'answerNotKept'),
    keepPlanTarget: (topology) =>
      reloadAfter(
        saveExportAsVersion(storage, designId, topology, t('version.planTarget')),
        'targetNotKept',
      ),
    remove: ({ id }) => reloadAfter(storage.remove(id)),
    putBack: (version) => reloadAfter(storage.add(version)),
  };
}
