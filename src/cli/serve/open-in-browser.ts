import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import open from 'open';

/** Opens an address in the default browser, if this computer has a screen. Never fails. */
export function openInBrowser(url: string): void {
  // Ignores a missing program, because the user can open the printed URL.
  if (hasScreen()) open(url).catch(() => undefined);
}

/**
 * Like `openInBrowser`, for a URL with a secret. On Linux, all users can list a process's
 * arguments, so the browser gets a private temporary page that redirects to the URL.
 */
export function openSecretInBrowser(url: string): void {
  if (!usesXdgOpen || !hasScreen()) return openInBrowser(url);
  try {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
    // Turns signals into a normal exit, because otherwise the `exit` handler would not remove the
    // folder.
    for (const signal of ['SIGINT', 'SIGTERM'] as const) {
      process.once(signal, () => process.exit(128 + constants.signals[signal]));
    }
    const page = join(folder, 'open.html');
    writeFileSync(page, `<!doctype html><meta http-equiv="refresh" content="0;url=${url}">\n`);
    openInBrowser(page);
  } catch {
    // Ignored, because the user can open the printed URL.
  }
}

const usesXdgOpen = !['darwin', 'win32'].includes(process.platform);

function hasScreen(): boolean {
  const { CI, DISPLAY, WAYLAND_DISPLAY } = process.env;
  return CI === undefined && (!usesXdgOpen || (DISPLAY ?? WAYLAND_DISPLAY) !== undefined);
}
