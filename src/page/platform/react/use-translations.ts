import { useEffect, useState } from 'react';
import { languages } from '../../../design/model/message.ts';
import { hasTranslations, loadTranslations } from '../../../locales/load-translations.ts';

/**
 * Loads the translations of all languages, for a search across them. Returns true once loading has
 * finished or failed.
 */
export function useAllTranslations(): boolean {
  const [ended, setEnded] = useState(() => languages.every(hasTranslations));
  useEffect(() => {
    if (!ended) {
      void Promise.allSettled(languages.map(loadTranslations)).then(() => setEnded(true));
    }
  }, [ended]);
  return ended;
}
