import { randomUUID } from 'node:crypto';
import { access, chmod, constants, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { notWritten } from './file-problem.ts';

/**
 * Replaces a file in one go, so that nobody reads half of it. Throws CliError, with the cause.
 * @param isUnchanged asked at the last moment. If it says no, the file stays and false is returned.
 */
export async function replaceFile(
  file: string,
  content: string | Uint8Array,
  isUnchanged: () => Promise<boolean> = async () => true,
): Promise<boolean> {
  try {
    // If the path is a symbolic link, keep the link and replace its target.
    const target = await realpath(file);
    // Renaming would also replace a file that is read-only.
    await access(target, constants.W_OK);
    const { mode } = await stat(target);
    const draft = join(dirname(target), `.quorate-${randomUUID()}.tmp`);
    try {
      await writeFile(draft, content, { mode, flag: 'wx' });
      // The mode of a new file is reduced by the umask.
      await chmod(draft, mode).catch(() => undefined);
      if (!(await isUnchanged())) return false;
      await rename(draft, target);
      return true;
    } finally {
      await rm(draft, { force: true });
    }
  } catch (cause) {
    throw notWritten(file, cause);
  }
}
