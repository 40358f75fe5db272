import { inLanguage, type Localized } from '../../design/model/message.ts';
import { importedPrefix, newVersion } from '../platform/new-version.ts';
import type { VersionStorage } from '../platform/version-storage.ts';
import type { SessionStore } from '../store/session-store.ts';

export const asImported: Localized = { en: 'As imported' };

/** Imported files describe the running cluster. Saves it as a version, from which plans can start. */
export function keepImported(session: SessionStore, versions: VersionStorage): void {
  session.subscribe(({ imported, language }, previous) => {
    const reading = imported?.readings.at(-1);
    if (imported === null || reading === undefined) return;
    if (imported.readings === previous.imported?.readings) return;
    const { title: note, result } = reading.candidate;
    // A complete design has no recognised elements.
    if (!result.ok || result.design.elements.length === 0) return;
    // Automatic versions replace each other, but this one is needed as long as the cluster runs.
    const words = { name: inLanguage(asImported, language), note, origin: 'user' } as const;
    const version = newVersion(imported.designId, reading.topology, words);
    // Without storage, the design still opens. The page has already reported the missing storage.
    versions
      .add({ ...version, id: `${importedPrefix}${imported.designId}` })
      .catch(() => undefined);
  });
}
