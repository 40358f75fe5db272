import type { Size } from '../../design/layout/rect.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';
import { plainText } from '../../format/text.ts';
import { evenLines } from './even-lines.ts';

export const noteMetrics = { size: 12, line: 16, side: 10, top: 7, widest: 420 } as const;

/** Only a description can be longer. Its last lines are left out whole. */
const mostLines = 20;

/** The text of a note in lines, and the size of its paper. */
export interface WrittenNote extends Size {
  /** The name of the owner, above the text. Empty if the place of the note says it. */
  readonly heading: readonly string[];
  readonly lines: readonly string[];
}

/** Breaks a note into lines. The paper is only as wide as they need. */
export function writeNote(text: string, widest: number, owner = ''): WrittenNote {
  const { size, line, side, top } = noteMetrics;
  const bold = { size, bold: true };
  const room = widest - 2 * side;
  const heading = wrapToWidth(plainText(owner), room, bold);
  const all = text.split(/\r\n?|\n/).flatMap((each) => evenLines(plainText(each), room, { size }));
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

/** The width at which a text is not much higher than it is wide. */
export function widthForNote(text: string): number {
  const { size, side, widest } = noteMetrics;
  return Math.min(widest, Math.max(170, widthOf(text, { size }) / 6 + 2 * side));
}
