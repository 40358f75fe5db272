import { useEffect, useState } from 'react';
import { languages, type Language } from '../../../design/model/message.ts';
import { hasTranslations, loadTranslations } from '../../../locales/load-translations.ts';

/**
 * Loads a language that a part of the page needs, besides that of the page. Returns whether it is
 * there. If it cannot be loaded, the texts are English.
 */
export function useTranslations(language: Language): boolean {
  const [tried, setTried] = useState<Language | null>(null);
  const ready = hasTranslations(language);
  useEffect(() => {
    if (ready) return;
    const done = (): void => setTried(language);
    loadTranslations(language).then(done, done);
  }, [language, ready]);
  return ready || tried === language;
}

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
