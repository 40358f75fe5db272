/** Reads the files that the user has chosen or dropped, each on its own. */
import { strFromU8 } from 'fflate';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { onceForCopies } from '../../../import/configs/pieces.ts';
import type { GivenConfig } from '../../../import/configs/read-configs.ts';
import type { DiagramChoice } from '../../../import/import-candidate.ts';
import { readAnyFile, type FileReading } from '../../../import/open/read-any-file.ts';
import { runTaskWithProgress } from '../../platform/react/long-task.ts';
import type { SessionStore } from '../../store/session-store.ts';

const texts = localizedTexts({
  tooLarge: '{file} was not opened, because it is larger than 20 MB.',
  unreadable:
    '{file} could not be read. It may have been moved, or you may not have access. Choose it again.',
  reading: 'Reading the files…',
});

const maxFileBytes = 20_000_000;

/** More files than this take long enough to show progress. */
const mostFilesWithoutProgress = 50;

/** Larger files are not compared with others, because that would keep them all in memory. */
const mostBytesOfCopy = 200_000;

/** Reads a single file. Returns the reason if it cannot be read. */
export async function readSingleFile(file: File, choice?: DiagramChoice): Promise<FileReading> {
  const content = await readFileBytes(file);
  return content.ok ? readAnyFile(content.bytes, file.name, { choice }) : content;
}

/**
 * Reads each file, with progress if there are many. The copies of a file on many hosts then share
 * the reading of the first one. Undefined if the user cancels.
 */
export async function readEachFile(
  session: SessionStore,
  files: readonly File[],
  choice: DiagramChoice | undefined,
): Promise<readonly (readonly [File, FileReading])[] | undefined> {
  const readings: (readonly [File, FileReading])[] = [];
  if (files.length <= mostFilesWithoutProgress) {
    for (const file of files) readings.push([file, await readSingleFile(file, choice)]);
    return readings;
  }
  const readOnce = onceForCopies(({ file, bytes }: GivenConfig & { bytes: Uint8Array }) =>
    readAnyFile(bytes, file, { choice }),
  );
  const read = async (file: File): Promise<FileReading> => {
    if (file.size > mostBytesOfCopy) return readSingleFile(file, choice);
    const content = await readFileBytes(file);
    if (!content.ok) return content;
    return readOnce({
      file: file.name,
      text: strFromU8(content.bytes, true),
      bytes: content.bytes,
    });
  };
  await runTaskWithProgress(session, texts.reading, async (signal, onProgress) => {
    for (const [at, file] of files.entries()) {
      if (signal.aborted) return;
      if (at % mostFilesWithoutProgress === 0) onProgress(at / files.length);
      readings.push([file, await read(file)]);
    }
  });
  return readings.length === files.length ? readings : undefined;
}

export async function readFileBytes(
  file: File,
): Promise<{ ok: true; bytes: Uint8Array } | { ok: false; message: Message }> {
  if (file.size > maxFileBytes) {
    return { ok: false, message: message(texts.tooLarge, { file: file.name }) };
  }
  try {
    return { ok: true, bytes: new Uint8Array(await file.arrayBuffer()) };
  } catch {
    return { ok: false, message: message(texts.unreadable, { file: file.name }) };
  }
}
