import type { Table } from './column-fields.ts';
import { subnetsInCell } from './listed-subnets.ts';
import { fieldOfHeader, knownRolesIn } from './words.ts';

/** A line without bullets, bold marks, the marks of a heading, and empty cells at its ends. */
export function plainLine(line: string): string {
  return line
    .replace(/\*\*|`/g, '')
    .replace(/^[\s#>=*•+,;-]*(?:\d\d?[.)] +|\[[ x]\] )?|(?<![\s#=,;-])[\s#=,;-]+$/g, '')
    .replace(/^"([^"]*)"$/, '$1');
}

/** Whether a line has several cells. A comma that is followed by a space is only punctuation. */
export const hasCells = (line: string): boolean => /[\t|]|[,;]\S|[^.:\s] {2,}[^\s(]/.test(line);

/** Whether a text has at least four ordinary words. Names, roles and headers do not count. */
export function isSentence(text: string): boolean {
  if (hasCells(text)) return false;
  const words =
    text.match(/\p{Script=Han}{2}|(?<![\w.-])[^\P{L}\p{Script=Han}]{2,}(?![\w-]|\.\w)/gu) ?? [];
  const ordinary = words
    .slice(0, 12)
    .filter((word) => !fieldOfHeader(word) && knownRolesIn(word).length === 0);
  return ordinary.length > 3 && text.split(', ', 9).length < ordinary.length;
}

/** Puts each sentence of a paragraph on its own line, so that “The VIP is 10.0.0.9.” is found. */
export function splitSentences(text: string): string {
  return text.replace(/^\p{Lu}\p{Ll}* \p{L}[^"\n]*$/gmu, (line) =>
    isSentence(line) ? line.replace(/\. (?=\p{Lu}|[a-z][\w-]{0,40}\d)/gu, '.\n') : line,
  );
}

const wordsIn = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * Adds the lines of `text` that are not in `table` as its `notes`. A line without cells counts if
 * the table lacks one of its subnets or more than a third of its words, whichever step of reading has
 * dropped it.
 */
export function withUnusedLines(table: Table, text: string): Table {
  const { rows, heads = [], unread = [] } = table;
  const cells = [...heads, ...unread, ...rows.flat()].join(' ');
  const used = new Set([...wordsIn(cells), ...subnetsInCell(cells)]);
  const notes = text
    .split(/\r\n?|\n/)
    .map(plainLine)
    .filter((line) => {
      if (hasCells(line) || /localhost|ip6-/.test(line)) return false;
      if (subnetsInCell(line).some((subnet) => !used.has(subnet))) return true;
      const words = wordsIn(line).slice(0, 20);
      const unused = words.filter((word) => !used.has(word) && !knownRolesIn(word)[0]);
      return unused.length * 3 > words.length;
    });
  return notes.length > 0 ? { ...table, notes: [...new Set(notes)] } : table;
}
