import { lstat, realpath, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { localizedTexts } from '../../design/model/message.ts';
import type { Voice } from '../edit/voice.ts';
import { isShareLinkArgument } from '../input/read-bytes.ts';
import { copiesFolderName } from '../output/save-copies.ts';

const texts = localizedTexts({
  outside: '{path} is outside {folder}. Quorate uses only files in this folder.',
  hidden: '{path} is a hidden path, like .git. Choose a name without a leading dot.',
  copy: '{path} is one of the user’s backups. Ask the user to restore the file.',
  special: '{path} is not a regular file or folder.',
});

/**
 * Returns `path` relative to the working folder. Throws CliError if it leaves that folder, even
 * through a symbolic link, or is a pipe or device, which could block forever.
 */
export async function confinedPath(
  path: string,
  use: 'read' | 'write',
  { refuse }: Voice,
): Promise<string> {
  const folder = await realpath('.');
  const real = await resolveSymlinks(resolve(path));
  const way = real === undefined ? '..' : relative(folder, real);
  const names = way.split(sep);
  if (names[0] === '..' || isAbsolute(way)) refuse(texts.outside, { path, folder });
  const isHidden = (name: string): boolean => name.startsWith('.') && name !== '.gitignore';
  if (use === 'write' && names.some(isHidden)) refuse(texts.hidden, { path });
  if (names.some((name) => name.toLowerCase() === copiesFolderName)) refuse(texts.copy, { path });
  const found = await stat(join(folder, way)).catch(() => undefined);
  if (found?.isFile() === false && !found.isDirectory()) refuse(texts.special, { path });
  // Writes `-` as `./-`, because `-` means standard input, which carries the MCP protocol.
  return way === '-' ? `.${sep}-` : way || '.';
}

/** As {@link confinedPath}, for the source of a design. A share link contains its design, and names no file. */
export async function confinedSource(source: string, voice: Voice): Promise<string> {
  return isShareLinkArgument(source) ? source : confinedPath(source, 'read', voice);
}

/**
 * Like `realpath`, but the end of the path need not exist. Undefined for a broken symbolic link.
 */
async function resolveSymlinks(path: string): Promise<string | undefined> {
  const real = await realpath(path).catch(() => undefined);
  if (real !== undefined) return real;
  const exists = (await lstat(path).catch(() => undefined)) !== undefined;
  if (exists || dirname(path) === path) return undefined;
  const above = await resolveSymlinks(dirname(path));
  return above && join(above, basename(path));
}
