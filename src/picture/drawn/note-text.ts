import type { Size } from '../../design/layout/rect.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';
import { plainText } from '../../format/text.ts';
import { wrapBalanced } from './wrap-balanced.ts';

export const noteMetrics = { size: 12, line: 16, side: 10, top: 7, widest: 420 } as const;

/**
 * A longer note, such as the design's description, is cut to this many lines, the last being `…`.
 */
const mostLines = 20;

/** The wrapped text of a note, and the size of its box. */
export interface WrittenNote extends Size {
  /** The owner's name, above the text. Empty if the note's position makes the owner clear. */
  readonly heading: readonly string[];
  readonly lines: readonly string[];
}

/** Wraps a note into lines, and makes its box only as wide as they need. */
export function wrapNoteText(text: string, widest: number, owner = ''): WrittenNote {
  const { size, line, side, top } = noteMetrics;
  const bold = { size, bold: true };
  const room = widest - 2 * side;
  const heading = wrapToWidth(plainText(owner), room, bold);
  const all = text
    .split(/\r\n?|\n/)
    .flatMap((each) => wrapBalanced(plainText(each), room, { size }));
  const lines = all.length > mostLines ? [...all.slice(0, mostLines - 1), '…'] : all;
  const widths = [
    ...heading.map((each) => widthOf(each, bold)),
    ...lines.map((each) => widthOf(each, { size })),
  ];
  return {
    heading,
    lines,
    width: Math.ceil(Math.max(size, ...widths)) + 2 * side,
    height: Math.max(1, widths.length) * line + 2 * top,
  };
}

/** A width at which the text wraps to about six lines, between 170 and `noteMetrics.widest`. */
export function widthForNote(text: string): number {
  const { size, side, widest } = noteMetrics;
  return Math.min(widest, Math.max(170, widthOf(text, { size }) / 6 + 2 * side));
}
