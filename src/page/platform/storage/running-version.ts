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

/**
 * Returns the version that most likely describes the running cluster: the newest import, paste or
 * export. If there is an import, exports equal to `design` are skipped, because people download a
 * repaired design before they plan the change.
 *
 * @param versions newest first
 */
export function likelyRunningVersion(
  versions: readonly StoredVersion[],
  design: Topology,
): StoredVersion | undefined {
  const candidates = versions.filter((each) => isImported(each) || each.origin === 'export');
  if (!candidates.some(isImported)) return candidates[0];
  return candidates.find(
    (each) => isImported(each) || hashOfVersion(each) !== shortTopologyHash(design),
  );
}

/**
 * Returns the versions that may run instead of `likely`: those that the user has saved since, and
 * that differ from `design`. A saved version can also be an idea that never ran, so a plan must ask.
 *
 * @param versions newest first
 */
export function rivalVersions(
  versions: readonly StoredVersion[],
  likely: StoredVersion,
  design: Topology,
): StoredVersion[] {
  const saved = versions
    .slice(0, versions.indexOf(likely))
    .filter((each) => each.origin === 'user' && !isImported(each));
  if (saved.length === 0) return [];
  const known = new Set([shortTopologyHash(design), hashOfVersion(likely)]);
  return saved.filter((each) => !known.has(hashOfVersion(each)));
}
