import type { Localized } from '../../design/model/message.ts';
import {
  heading,
  tableBlock,
  listBlock,
  type BlockPart,
  type Block,
} from '../../report/blocks/block.ts';
import { inlineCode, joinWithSpaces } from '../../report/blocks/inline.ts';
import type { BundleFile, Note } from '../exporter.ts';
import { absentFiles, noteTextKey } from '../draft/notes.ts';

const texts = {
  leftOut: { en: 'Missing files' },
  open: { en: 'Open issues' },
  leftOutIntro: {
    en: 'These files are missing because the design is incomplete, or because the file format does not support a setting. Everything else is complete.',
  },
  file: { en: 'Missing file' },
  reason: { en: 'Reason and fix' },
} as const satisfies Record<string, Localized>;

/**
 * Lists missing files with reason and remedy, then incomplete files. Can be empty.
 * @param printed notes that another section of the same page has
 */
export function missingFilesSection(
  all: readonly Note[],
  written: readonly BundleFile[],
  printed: readonly Note[] = [],
): BlockPart {
  const known = new Set(printed.map(noteTextKey));
  const notes = all.filter((note) => !known.has(noteTextKey(note)));
  if (notes.length === 0) return [];
  const absent = absentFiles(notes, written);
  const told = new Set(absent.flatMap(({ reasons }) => reasons.map(noteTextKey)));
  const others = notes.filter((note) => !told.has(noteTextKey(note)));
  const rows = absent.map(({ path, reasons }) => [inlineCode(path), joinWithSpaces(...reasons)]);
  return [
    heading(2, rows.length > 0 ? texts.leftOut : texts.open),
    rows.length > 0 && [texts.leftOutIntro, tableBlock([texts.file, texts.reason], rows)],
    uniqueNoteList(others),
  ];
}

/** Returns a list of `notes`, without repeating equal texts. */
export function uniqueNoteList(notes: readonly Note[]): Block {
  return listBlock([...new Map(notes.map((note) => [noteTextKey(note), note])).values()]);
}
