import { translate, type TextTable, type Translate } from '../../../locales/text-table.ts';
import { useLanguage } from './workspace.tsx';

/** Returns a function for the texts of a table in the language of the page. */
export function useTexts<Table extends TextTable>(table: Table): Translate<Table> {
  return translate(table, useLanguage());
}
