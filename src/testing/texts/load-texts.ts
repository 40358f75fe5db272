/** Loads all languages before the tests of a file. */
import { languages } from '../../design/model/message.ts';
import { loadTranslations } from '../../locales/load-translations.ts';

await Promise.all(languages.map(loadTranslations));
