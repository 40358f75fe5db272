import { languages, type Language } from '../../../design/model/message.ts';

/** The initial language: the user's choice, or the first browser language that we support. */
export function initialLanguage(wanted: Language | null, browser: readonly string[]): Language {
  if (wanted !== null) return wanted;
  for (const tag of browser) {
    const known = languages.find((language) => tag.toLowerCase().startsWith(language));
    if (known !== undefined) return known;
  }
  return 'en';
}
