import type { Topology } from '../../../design/model/topology.ts';
import { parseStoredDesign } from '../../../design/persistence/own-text.ts';
import { shortTopologyHash } from '../../../design/persistence/topology-hash.ts';
import { writeDocument } from '../../../design/persistence/write-document.ts';
import { newId } from './new-id.ts';
import type { StoredVersion } from './version-storage.ts';

/** Creates a version record of `topology`, with a new id and the current time. */
export function newVersion(
  designId: string,
  topology: Topology,
  words: Pick<StoredVersion, 'name' | 'note' | 'origin'>,
): StoredVersion {
  return { ...words, id: newId(), designId, savedAt: Date.now(), text: writeDocument(topology) };
}

/** Begins the id of a version that came from imported files or from a pasted list. */
export const importedPrefix = 'imported-';

/** The hash of a version's design as it opens today, so that a migration alone is no difference. */
export function hashOfVersion({ text }: StoredVersion): string | undefined {
  const design = parseStoredDesign(text);
  return design && shortTopologyHash(design);
}
