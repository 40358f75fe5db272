import type { Localized } from '../../../design/model/message.ts';
import type { FileNotes } from './notes.ts';

const said: Localized = {
  en: 'from here on, the file contains non-breaking spaces, which often come from text copied from a web page. Quorate treats them as normal spaces, but the software that uses this file does not.',
};

/** Replaces no-break spaces by spaces, and adds a note if they are outside comments. */
export function replaceNoBreakSpaces(text: string, notes: FileNotes, above = 0): string {
  if (!text.includes('\u00A0')) return text;
  const line = text.split('\n').findIndex((each) => /^[^#]*\u00A0/.test(each));
  if (line >= 0) notes.add(above + line + 1, said, {}, ['rejected', 'U+00A0']);
  return text.replaceAll('\u00A0', ' ');
}
