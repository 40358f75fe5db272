import { maxUnbreakableWidth, wrapToWidth, type TextStyle } from '../../design/layout/text-size.ts';

/**
 * Wraps a text into as few lines as `wrapToWidth`, but balances their lengths, so that no word is
 * left alone.
 */
export function wrapBalanced(text: string, width: number, style: TextStyle): readonly string[] {
  let best = wrapToWidth(text, width, style);
  if (best.length < 2) return best;
  let [narrow, wide] = [Math.min(width, maxUnbreakableWidth(text, style)), width];
  while (wide - narrow > 2) {
    const middle = (narrow + wide) / 2;
    const lines = wrapToWidth(text, middle, style);
    if (lines.length > best.length || countBrokenWords(lines) > countBrokenWords(best))
      narrow = middle;
    else [best, wide] = [lines, middle];
  }
  return best;
}

function countBrokenWords(lines: readonly string[]): number {
  return lines.slice(0, -1).filter((line) => /[-._/]$/.test(line)).length;
}
