import { useEffect, useState } from 'react';
import { languages } from '../../../design/model/message.ts';
import { hasTranslations, loadTranslations } from '../../../locales/load-translations.ts';

/** Loads all languages, for a search in all of them. Returns whether that has ended. */
export function useAllTranslations(): boolean {
  const [ended, setEnded] = useState(() => languages.every(hasTranslations));
  useEffect(() => {
    if (!ended) {
      void Promise.allSettled(languages.map(loadTranslations)).then(() => setEnded(true));
    }
  }, [ended]);
  return ended;
}
