import type { Message } from '../../../design/model/message.ts';
import {
  libraryLimits,
  readLibraryZip,
  writeLibraryZip,
  type LibraryDesign,
  type LibraryVersion,
} from '../../../design/share/library-zip.ts';
import { readDocument } from '../../../design/persistence/read-document.ts';
import { canonicalDesignText } from '../../../design/persistence/canonical-text.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import type { Added, DesignStorage } from '../../platform/storage/design-storage.ts';
import { chooseFiles, saveFile } from '../../platform/browser/files.ts';
import { newId } from '../../platform/storage/new-id.ts';
import type { StoredDesign } from '../../platform/storage/stored-design.ts';
import {
  TooManyVersionsError,
  type VersionStorage,
} from '../../platform/storage/version-storage.ts';

/** A design from a zip, with its versions. */
export interface RestoredDesign {
  readonly design: StoredDesign;
  readonly versions: readonly LibraryVersion[];
}

export type ImportReading =
  | {
      readonly ok: true;
      readonly designs: readonly RestoredDesign[];
      /** Why some files of the zip were skipped. */
      readonly refused: readonly Message[];
    }
  | { readonly ok: false; readonly message: Message };

/** Downloads designs with their versions as one zip. */
export async function downloadLibrary(
  designs: readonly StoredDesign[],
  versions: VersionStorage,
  now: Date,
): Promise<void> {
  const whole: LibraryDesign[] = [];
  for (const { id, name, savedAt, text } of designs) {
    whole.push({
      id,
      name,
      savedAt,
      text: canonicalDesignText(text),
      versions: await versions.list(id),
    });
  }
  const day = now.toISOString().slice(0, 10);
  saveFile(`quorate-designs-${day}.zip`, writeLibraryZip(whole), 'application/zip');
}

/** Adds imported designs and their versions. Never replaces an existing design. */
export async function addDesigns(
  imported: readonly RestoredDesign[],
  storage: DesignStorage,
  versions: VersionStorage,
): Promise<Added> {
  const added = await storage.add(imported.map(({ design }) => design));
  for (const [at, { design, versions: kept }] of imported.entries()) {
    const { id } = design;
    const designId = added.ids[at] ?? id;
    const there = designId === id ? [] : await versions.list(designId);
    const isAlreadyStored = (version: LibraryVersion): boolean =>
      there.some(({ savedAt, text }) => savedAt === version.savedAt && text === version.text);
    for (const version of kept) {
      if (isAlreadyStored(version)) continue;
      // The original ids prevent duplicates when the same zip is imported again. A copy gets new
      // ids.
      const own = { ...version, designId, id: designId === id ? version.id : newId() };
      await versions.add(own).catch((error: unknown) => {
        if (!(error instanceof TooManyVersionsError)) throw error;
      });
    }
  }
  return added;
}

/** Lets the user choose a zip and reads its designs. Null if the user cancels. */
export async function pickAndReadLibraryZip(
  tooLarge: (file: string) => Message,
): Promise<ImportReading | null> {
  const [file] = await chooseFiles('.zip');
  if (file === undefined) return null;
  if (file.size > libraryLimits.totalBytes) return { ok: false, message: tooLarge(file.name) };
  const zip = readLibraryZip(new Uint8Array(await file.arrayBuffer()), file.name);
  if (!zip.ok) return zip;
  const designs: RestoredDesign[] = [];
  const refused: Message[] = [];
  for (const { file: path, text, id, savedAt, versions } of zip.entries) {
    // Yield between two files, so that the page stays responsive.
    await new Promise((resolve) => setTimeout(resolve));
    const reading = readDocument(text, path);
    if (!reading.ok) {
      refused.push(reading.message);
      continue;
    }
    const design = {
      id: id ?? newId(),
      name: reading.topology.metadata.name,
      // Capped at the current time. With a future date, the next visit would open this design
      // instead of the last edited one.
      savedAt: Math.min(savedAt ?? 0, Date.now()) || file.lastModified,
      text: serialiseForStorage(reading.topology),
    };
    designs.push({ design, versions });
  }
  return { ok: true, designs, refused };
}
