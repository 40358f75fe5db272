import { inLanguage, type Localized } from '../../../design/model/message.ts';
import { importedPrefix, newVersion } from '../../platform/storage/new-version.ts';
import type { VersionStorage } from '../../platform/storage/version-storage.ts';
import type { SessionStore } from '../../store/session-store.ts';

export const asImported: Localized = { en: 'As imported' };

/**
 * Saves each imported design as a version. Imported files describe the running cluster, so change
 * plans can start from that version.
 */
export function saveImportsAsVersions(session: SessionStore, versions: VersionStorage): void {
  session.subscribe(({ imported, language }, previous) => {
    const reading = imported?.readings.at(-1);
    if (imported === null || reading === undefined) return;
    if (imported.readings === previous.imported?.readings) return;
    const { title: note, result } = reading.candidate;
    // Skip a file that already held a complete design. Its `elements` list is empty, because
    // nothing had to be recognised.
    if (!result.ok || result.design.elements.length === 0) return;
    // Use `origin: 'user'`, because automatic versions replace each other and this one is needed as
    // long as the cluster runs.
    const words = { name: inLanguage(asImported, language), note, origin: 'user' } as const;
    const version = newVersion(imported.designId, reading.topology, words);
    // Ignore a storage error, which the page has already reported. The design still opens.
    versions
      .add({ ...version, id: `${importedPrefix}${imported.designId}` })
      .catch(() => undefined);
  });
}
