import {
  addTranslations,
  languages,
  type Language,
  type Translations,
} from '../design/model/message.ts';

export type TranslationFile = () => Promise<{ readonly default: Translations }>;

/**
 * The loader of each language's translation file. English has none, because its texts are in the
 * code.
 */
const files: Readonly<Partial<Record<Language, TranslationFile>>> = {
  zh: () => import('./zh.json'),
};

const loading = new Map<Language, Promise<void>>();
const loaded = new Set<Language>(['en']);

/** Whether the translations of a language are loaded. */
export function hasTranslations(language: Language): boolean {
  return loaded.has(language);
}

/** Loads all texts of a language. Rejects if they cannot be loaded. The next call tries again. */
export function loadTranslations(language: Language): Promise<void> {
  const known = loading.get(language);
  if (known !== undefined) return known;
  const load = async (): Promise<void> => {
    try {
      const file = await files[language]?.();
      if (file !== undefined) addTranslations(language, file.default);
      loaded.add(language);
    } finally {
      loading.delete(language);
    }
  };
  if (loaded.has(language)) return Promise.resolve();
  const started = load();
  loading.set(language, started);
  return started;
}

/**
 * The values of all `language` properties nested in `asked`, such as the diagram languages of a
 * design.
 */
export function languagesIn(asked: unknown): readonly Language[] {
  const text = JSON.stringify(asked) ?? '';
  return languages.filter((language) => text.includes(`"language":"${language}"`));
}
