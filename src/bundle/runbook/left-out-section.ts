import {
  markdownHeading,
  markdownList,
  markdownTable,
  markdownText,
} from '../../format/markdown.ts';
import {
  inLanguage,
  renderMessage,
  type Language,
  type Localized,
} from '../../design/model/message.ts';
import type { BundleFile, Note } from '../exporter.ts';
import { absentFiles, sameText } from '../notes.ts';

const texts = {
  leftOut: { en: 'Missing files' },
  leftOutIntro: {
    en: 'These files are missing because the design is incomplete, or because the file format does not support a setting. Everything else is complete.',
  },
  file: { en: 'Missing file' },
  reason: { en: 'Reason and fix' },
} as const satisfies Record<string, Localized>;

/** Lists missing files with reason and remedy, then incomplete files. Can be empty. */
export function leftOutSection(
  notes: readonly Note[],
  written: readonly BundleFile[],
  language: Language,
): string[] {
  if (notes.length === 0) return [];
  const absent = absentFiles(notes, written);
  const told = new Set(absent.flatMap(({ reasons }) => reasons.map(sameText)));
  const others = notes.filter((note) => !told.has(sameText(note)));
  return [
    markdownHeading(2, inLanguage(texts.leftOut, language)),
    inLanguage(texts.leftOutIntro, language),
    ...(absent.length === 0
      ? []
      : [
          markdownTable(
            [inLanguage(texts.file, language), inLanguage(texts.reason, language)],
            absent.map(({ path, reasons }) => [
              { code: path },
              reasons.map((reason) => renderMessage(reason, language)).join(' '),
            ]),
          ),
        ]),
    ...(others.length === 0 ? [] : [noteList(others, language)]),
  ];
}

/** Removes notes with the same text. */
export function noteList(notes: readonly Note[], language: Language): string {
  const once = [...new Map(notes.map((note) => [sameText(note), note])).values()];
  return markdownList(once.map((note) => markdownText(renderMessage(note, language))));
}
