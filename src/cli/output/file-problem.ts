import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import { CliError } from '../cli-error.ts';

const problems: Readonly<Record<string, Localized>> = localizedTexts({
  ENOENT: 'no such file',
  EACCES: 'permission denied',
  EISDIR: 'it is a directory',
  ENOTDIR: 'part of this path is a file, not a directory. Choose another output with -o',
  EROFS: 'the file system is read-only',
  ENOSPC: 'no space left on the device',
});

const texts = localizedTexts({
  unknown: 'unknown reason',
  notWritten: '{file} cannot be written: {problem}.',
});

/**
 * Why a file could not be read or written, in a few words. Falls back to the system's error
 * message.
 */
export function describeFileError(error: unknown): Localized | string {
  const { code = '', message: ofSystem } = error as { code?: string; message?: string };
  return problems[code] ?? ofSystem ?? texts.unknown;
}

export function writeFailedError(file: string, cause: unknown): CliError {
  return new CliError(message(texts.notWritten, { file, problem: describeFileError(cause) }), {
    cause,
  });
}
