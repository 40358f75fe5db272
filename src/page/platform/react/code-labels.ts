import { useMemo } from 'react';
import type { TextTable } from '../../../locales/text-table.ts';
import { useTexts } from './use-texts.ts';

const texts = {
  find: 'Find',
  next: { en: 'Next', as: 'match' },
  previous: { en: 'Previous', as: 'match' },
  all: 'All',
  matchCase: 'Match case',
  regexp: 'Regular expression',
  byWord: 'Whole words',
  close: 'Close',
  currentMatch: 'current match',
  onLine: 'on line',
  controlCharacter: 'Control character',
} satisfies TextTable;

/** The texts of the search panel of a code view, in the language of the page. */
export function useCodeLabels(): Readonly<Record<keyof typeof texts, string>> {
  const t = useTexts(texts);
  return useMemo(
    () => ({
      find: t('find'),
      next: t('next'),
      previous: t('previous'),
      all: t('all'),
      matchCase: t('matchCase'),
      regexp: t('regexp'),
      byWord: t('byWord'),
      close: t('close'),
      currentMatch: t('currentMatch'),
      onLine: t('onLine'),
      controlCharacter: t('controlCharacter'),
    }),
    [t],
  );
}
