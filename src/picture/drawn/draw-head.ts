import { roundToTenth } from '../../format/svg-element.ts';
import { plainText } from '../../format/text.ts';
import { widthOf, type TextStyle } from '../../design/layout/text-size.ts';
import { wrapBalanced } from './wrap-balanced.ts';
import type { PictureOptions, SurvivalSign } from './options.ts';
import { edge } from './sizes.ts';
import type { PictureSheet } from './sheet.ts';
import { hexOfVerdictColour } from './colours.ts';

const titleStyle = { size: 18, bold: true };
const signStyle = { size: 12, bold: true };
const signHeight = 24;
const signGap = 6;

/**
 * SVG paths for ✓, ✗, ! and ?, because not every font has these characters. Each starts at the
 * middle of its left edge.
 */
const marks: Readonly<Record<SurvivalSign['state'], string>> = {
  good: 'm0 0.5l3.5 3.5l6.5 -8',
  bad: 'm1 -4l8 8m0 -8l-8 8',
  partly: 'm5 -5.5v7m0 3.5v0.5',
  open: 'm1.5 -3c0 -4.5 7 -4.5 7 -0.5c0 3 -3.5 2.5 -3.5 5.5m0 3v0.5',
};

/** Converts an SVG path from `marks` back to its character, for formats that use text instead. */
export function characterOfBadgePath(path: string): string {
  const characters = [
    [marks.good, '✓'],
    [marks.bad, '✗'],
    [marks.partly, '!'],
  ] as const;
  return characters.find(([mark]) => path.endsWith(mark))?.[1] ?? '?';
}

/** Draws title, subtitle and verdict, and beside the title what the design survives. */
export function drawPictureHeader(
  sheet: PictureSheet,
  title: string,
  options: PictureOptions,
  width: number,
): void {
  const { heading = title, subtitle = '', verdict = '', signs = [], tone } = options;
  const { text, muted } = sheet.colours;
  const room = width - 2 * edge;
  const write = (lines: readonly string[], style: TextStyle, fill: string): void => {
    for (const line of lines) {
      sheet.drawText('titles', line, edge, sheet.y + style.size - 2, fill, style);
      sheet.y += style.size + 5;
    }
  };
  const run = signs.reduce((sum, sign) => sum + badgeWidth(sign) + signGap, -signGap);
  const beside = widthOf(heading, titleStyle) + 16 + run <= room;
  if (beside) drawSurvivalBadges(sheet, signs, width - edge - run, sheet.y - 3, width);
  write(
    wrapBalanced(plainText(heading), room, titleStyle),
    titleStyle,
    hexOfVerdictColour(sheet.colours, tone),
  );
  if (beside && signs.length > 0) sheet.y += 4;
  write(wrapBalanced(subtitle, room, { size: 13 }), { size: 13 }, muted);
  if (subtitle !== '') sheet.y += 3;
  write(wrapBalanced(plainText(verdict), room, { size: 14 }), { size: 14 }, text);
  if (!beside && signs.length > 0)
    sheet.y = drawSurvivalBadges(sheet, signs, edge, sheet.y + 3, width);
  sheet.y += 14;
}

function badgeWidth({ text }: SurvivalSign): number {
  return Math.round(widthOf(text, signStyle)) + 36;
}

/** Draws the survival badges in rows that wrap, and returns the y of their bottom edge. */
function drawSurvivalBadges(
  sheet: PictureSheet,
  signs: readonly SurvivalSign[],
  start: number,
  top: number,
  width: number,
): number {
  let [x, y] = [start, top];
  for (const sign of signs) {
    const colour =
      sheet.colours[sign.state === 'good' || sign.state === 'bad' ? sign.state : 'amber'];
    const own = badgeWidth(sign);
    if (x > start && x + own > width - edge + 1) [x, y] = [start, y + signHeight + signGap];
    sheet.drawRect(
      'signs',
      { x, y, width: own, height: signHeight },
      signHeight / 2,
      'none',
      colour,
    );
    sheet.drawPath(
      'signs',
      `M${roundToTenth(x + 10)} ${roundToTenth(y + 12)}${marks[sign.state]}`,
      colour,
      2,
      {
        fill: 'none',
        'stroke-linecap': 'round',
      },
    );
    sheet.drawText('signs', sign.text, x + 25, y + 16, colour, signStyle);
    x += own + signGap;
  }
  return y + signHeight;
}
