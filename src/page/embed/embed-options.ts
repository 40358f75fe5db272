import { languages, type Language } from '../../design/model/message.ts';

/** Options in the URL of an embedded page. */
export interface EmbedOptions {
  /** Null for the theme of the reader's system. */
  readonly theme: 'light' | 'dark' | null;
  readonly language: Language;
  /** Address of a topology file, instead of a design in the fragment. */
  readonly src: string | null;
}

/**
 * Reads the embed options from the query string.
 * @param preferred Languages of the reader's browser, best first.
 */
export function readEmbedOptions(search: string, preferred: readonly string[]): EmbedOptions {
  const query = new URLSearchParams(search);
  const theme = query.get('theme');
  const tags = [query.get('lang') ?? '', ...preferred].map((tag) => tag.toLowerCase());
  const spoken = tags.flatMap((tag) => languages.filter((language) => tag.startsWith(language)));
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : null,
    language: spoken[0] ?? 'en',
    src: query.get('src'),
  };
}
