import { plainText, plainTextUntrimmed } from './text.ts';

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Prints free text as text or a quoted attribute of XML and HTML: one line without markup. */
export function xmlText(text: string): string {
  return xmlTextUntrimmed(text).trim();
}

/** Like {@link xmlText} for a part of a line, whose blanks at both ends stay. */
export function xmlTextUntrimmed(text: string): string {
  return plainTextUntrimmed(text).replace(/[&<>"']/g, (character) => entities[character] ?? '');
}

/** Free text between tags: as {@link xmlText}, with quotation marks as they are. */
export function xmlContent(text: string): string {
  return plainText(text).replace(/[&<>]/g, (character) => entities[character] ?? '');
}
