import { inLanguage, type Language, type Localized } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { shortTopologyHash } from '../../../design/persistence/topology-hash.ts';
import { hashOfVersion, importedPrefix, newVersion } from './new-version.ts';
import type { StoredVersion } from './version-storage.ts';

export const asPasted: Localized = { en: 'As pasted' };

const isImported = ({ id }: StoredVersion): boolean => id.startsWith(importedPrefix);

/** Returns the version for a pasted list. Its origin is `user`, so that no other version replaces it. */
export function pastedVersion(
  designId: string,
  design: Topology,
  language: Language,
): StoredVersion {
  const name = inLanguage(asPasted, language);
  const version = newVersion(designId, design, { name, note: '', origin: 'user' });
  return { ...version, id: `${importedPrefix}${version.id}` };
}

/** The versions that the cluster may run: imports, exports, the user's own, and the last answer. */
export function runningCandidates(versions: readonly StoredVersion[]): StoredVersion[] {
  return versions.filter(({ origin, isRunning }) => origin !== 'restore' || isRunning === true);
}

/**
 * The version that the cluster is known to run: the user's answer, or else an import or a pasted
 * list. A download or a saved version proves nothing, because it may never have been deployed.
 * Undefined if a candidate that the user has not ruled out differs from it, and a plan must ask.
 * Times play no part, so the order of these events cannot change the result.
 */
export function knownRunningVersion(versions: readonly StoredVersion[]): StoredVersion | undefined {
  const possible = runningCandidates(versions).filter(({ isRunning }) => isRunning !== false);
  const known = possible.find(({ isRunning }) => isRunning) ?? possible.find(isImported);
  if (known === undefined) return undefined;
  const hash = hashOfVersion(known);
  return possible.every((each) => each === known || hashOfVersion(each) === hash)
    ? known
    : undefined;
}

/**
 * The version with which a comparison opens: the running one, the user's last answer, or else the
 * newest that differs from `design`.
 *
 * @param versions newest first
 */
export function versionToCompare(
  versions: readonly StoredVersion[],
  design: Topology,
): StoredVersion | undefined {
  const hash = shortTopologyHash(design);
  return (
    knownRunningVersion(versions) ??
    versions.find(({ isRunning }) => isRunning) ??
    versions.find((each) => hashOfVersion(each) !== hash) ??
    versions[0]
  );
}
