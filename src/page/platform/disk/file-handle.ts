import { readText } from '../../../design/persistence/read-text.ts';
import { goneTag } from '../../../design/working-copy/file-protocol.ts';
import { hasFilePermission } from './file-pickers.ts';
import { readServedFile, writeServedFile, type ServedFileHandle } from './served-file.ts';

/** A file that the user chose in the browser, or one that `quorate open` serves. */
export type FileHandle = FileSystemFileHandle | ServedFileHandle;

export interface FileText {
  readonly text: string;
  /** `tag` and `isByPage` are set only for files of `quorate open`, see `ServedContent`. */
  readonly tag?: string;
  readonly isByPage?: boolean;
}

/** Rejects with a `NotFoundError` if the file is gone. */
export async function readHandle(handle: FileHandle): Promise<FileText> {
  const { bytes, ...about } =
    handle.kind === 'served'
      ? await readServedFile(handle)
      : { bytes: new Uint8Array(await (await handle.getFile()).arrayBuffer()) };
  if (bytes === undefined) throw new DOMException(handle.name, 'NotFoundError');
  const content = readText(bytes, handle.name);
  // Return NUL for a file that cannot be decoded, instead of garbled text. NUL never equals a known
  // text.
  return { ...about, text: content.ok ? content.text : '\0' };
}

/**
 * Replaces the content of a file atomically.
 * @param tag for a served file, the ETag of the content to replace. By default, the file must not
 * exist.
 */
export async function writeHandle(handle: FileHandle, text: string, tag = goneTag): Promise<void> {
  if (handle.kind === 'served') return writeServedFile(handle, text, tag);
  const stream = await handle.createWritable();
  try {
    await stream.write(text);
    await stream.close();
  } catch (error) {
    await stream.abort().catch(() => undefined);
    throw error;
  }
}

/**
 * Whether the page may read or write the file. With `ask`, the browser prompts the user, which
 * needs a click or key press.
 */
export async function mayAccessFile(
  handle: FileHandle,
  mode: 'read' | 'readwrite',
  ask = false,
): Promise<boolean> {
  return handle.kind === 'served' || hasFilePermission(handle, mode, ask);
}

export function isDomException(error: unknown, name: string): boolean {
  return error instanceof DOMException && error.name === name;
}
