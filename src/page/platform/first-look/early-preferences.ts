import type { Language } from '../../../design/model/message.ts';
import { preferenceStorage } from '../storage/text-storage.ts';

/** The stored preferences that a page needs before its first paint. */
interface EarlyPreferences {
  readonly language?: Language | null;
  readonly theme?: string;
  /** Null until the user has drawn a design, so null indicates a first visit. */
  readonly backupDue?: number | null;
}

export function readEarlyPreferences(): EarlyPreferences {
  try {
    return (JSON.parse(preferenceStorage.read() ?? '{}') as EarlyPreferences | null) ?? {};
  } catch {
    return {};
  }
}

/** Gives the page the chosen theme, or else that of the system. Returns that theme. */
export function applyTheme({ theme = 'system' }: EarlyPreferences): string {
  const dark = matchMedia('(prefers-color-scheme: dark)').matches;
  const shown = theme === 'system' ? (dark ? 'dark' : 'light') : theme;
  document.documentElement.dataset['theme'] = shown;
  return shown;
}
