import {
  languageTags,
  message,
  type Language,
  type Localized,
} from '../../../design/model/message.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { loadLanguage } from './languages.ts';

const notLoaded: Localized = {
  en: 'The language could not be loaded, so it was not changed. Check the connection, reload the page and try again.',
};

/**
 * Switches the page to the wanted language after loading its texts. If they cannot be loaded, the
 * page keeps its language and shows an error.
 */
export async function applyWantedLanguage(
  wanted: () => Language,
  { session, preferences }: Pick<Workspace, 'session' | 'preferences'>,
): Promise<void> {
  const language = wanted();
  const { language: shown, notify, set } = session.getState();
  if (shown !== language) {
    try {
      await loadLanguage(language);
    } catch {
      notify('error', message(notLoaded));
      preferences.getState().set({ language: shown });
      return;
    }
    // The user changed the language again while the texts were loading.
    if (wanted() !== language) return;
    set({ language });
  }
  document.documentElement.lang = languageTags[language];
}
