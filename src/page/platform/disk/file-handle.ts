import { readText } from '../../../design/persistence/read-text.ts';
import { goneTag } from '../../../design/working-copy/file-protocol.ts';
import { hasFilePermission } from './file-pickers.ts';
import { readServed, writeServed, type ServedFileHandle } from './served-file.ts';

/** A file that the user chose in the browser, or one that `quorate open` serves. */
export type FileHandle = FileSystemFileHandle | ServedFileHandle;

export interface FileText {
  readonly text: string;
  /** Only served files have these. */
  readonly tag?: string;
  readonly isByPage?: boolean;
}

/** Rejects with a `NotFoundError` if the file is gone. */
export async function readHandle(handle: FileHandle): Promise<FileText> {
  const { bytes, ...about } =
    handle.kind === 'served'
      ? await readServed(handle)
      : { bytes: new Uint8Array(await (await handle.getFile()).arrayBuffer()) };
  if (bytes === undefined) throw new DOMException(handle.name, 'NotFoundError');
  const content = readText(bytes, handle.name);
  // A file in another encoding would be misread. A NUL character never equals a known text.
  return { ...about, text: content.ok ? content.text : '\0' };
}

/**
 * Replaces a file in one go.
 * @param tag of the content that is replaced. Without it, a served file must be gone.
 */
export async function writeHandle(handle: FileHandle, text: string, tag = goneTag): Promise<void> {
  if (handle.kind === 'served') return writeServed(handle, text, tag);
  const stream = await handle.createWritable();
  try {
    await stream.write(text);
    await stream.close();
  } catch (error) {
    await stream.abort().catch(() => undefined);
    throw error;
  }
}

/** With `ask`, the user is asked, which needs a click or key press. */
export async function mayUse(
  handle: FileHandle,
  mode: 'read' | 'readwrite',
  ask = false,
): Promise<boolean> {
  return handle.kind === 'served' || hasFilePermission(handle, mode, ask);
}

export function isFault(error: unknown, name: string): boolean {
  return error instanceof DOMException && error.name === name;
}
