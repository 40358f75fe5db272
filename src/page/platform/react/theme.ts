import { useMedia } from './media.ts';
import { usePreferences } from './workspace.tsx';

export type Theme = 'light' | 'dark';

const darkSystem = '(prefers-color-scheme: dark)';

/** Resolves `system` to the current system theme. `useTheme` also follows changes. */
export function resolveTheme(preference: Theme | 'system'): Theme {
  if (preference !== 'system') return preference;
  return matchMedia(darkSystem).matches ? 'dark' : 'light';
}

/** The theme of the page, depending on the preference and the system. */
export function useTheme(): Theme {
  const preference = usePreferences((state) => state.theme);
  const dark = useMedia(darkSystem);
  if (preference !== 'system') return preference;
  return dark ? 'dark' : 'light';
}
