import { localizedTexts, message } from '../../../design/model/message.ts';
import { readDocument } from '../../../design/persistence/read-document.ts';
import { readText } from '../../../design/persistence/read-text.ts';
import type { FileLink } from '../../../design/working-copy/file-protocol.ts';
import type { DiskFileStorage } from '../../platform/disk/disk-file-storage.ts';
import type { DiskSaves } from '../../platform/disk/disk-saves.ts';
import { oneTabAtATime } from '../../platform/disk/one-tab.ts';
import { readServedFile, type ServedFileHandle } from '../../platform/disk/served-file.ts';
import { newId } from '../../platform/storage/new-id.ts';
import type { DocumentStore } from '../../store/document-store.ts';
import type { SessionStore } from '../../store/session-store.ts';
import { showDesign } from '../opening/open-design.ts';
import { mayLeaveDesign } from '../../platform/storage/may-leave-design.ts';

const texts = localizedTexts({
  closed:
    'This URL no longer opens a file. Run quorate open again, and use the URL that it prints.',
  gone: '{file} was moved or deleted. Restore it, then open this URL again.',
  broken: '{reason} Fix the file, then open this URL again.',
});

export interface LinkParts {
  readonly document: DocumentStore;
  readonly session: SessionStore;
  readonly files: DiskFileStorage;
  readonly saves: () => Promise<DiskSaves>;
  /** Shows a stored design. False if it was deleted. */
  readonly showStored: (designId: string) => Promise<boolean>;
}

/**
 * Opens a file of `quorate open`. Each file has one design in this browser, with its versions and
 * with the edits that never reached the file.
 */
export function openFileLink(link: FileLink, parts: LinkParts): Promise<void> {
  return oneTabAtATime(link.id, () => openServedFile(link, parts));
}

async function openServedFile(
  link: FileLink,
  { document, session, files, saves, showStored }: LinkParts,
): Promise<void> {
  const { notify } = session.getState();
  const content = await readServedFile(link).catch(() => undefined);
  const handle: ServedFileHandle = { ...link, kind: 'served', name: content?.name ?? '' };
  const known = await files.designOf(handle).catch(() => undefined);
  if (known !== undefined) {
    // Store the link's token only if the server accepted it. An outdated URL must not replace the
    // token of the running `quorate open`.
    if (content !== undefined) {
      await oneTabAtATime(known, async () => {
        const file = await files.load(known);
        if (file !== undefined) await files.save({ ...file, handle });
      });
    }
    if (await showStored(known)) return (await saves()).resume();
    await files.remove(known);
  }
  if (content === undefined) return notify('error', message(texts.closed));
  const { name, bytes } = content;
  if (bytes === undefined) return notify('error', message(texts.gone, { file: name }));
  const decoded = readText(bytes, name);
  const reading = decoded.ok ? readDocument(decoded.text, name) : decoded;
  if (!reading.ok) return notify('error', message(texts.broken, { reason: reading.message }));
  // Await `saves` before `showDesign`, so that no other design can be opened between `showDesign`
  // and `saveTo`.
  const loaded = await saves();
  if (!mayLeaveDesign(document, session)) return;
  showDesign(document, session, newId(), reading.topology);
  await loaded.saveTo(handle, decoded.ok ? decoded.text : undefined);
}
