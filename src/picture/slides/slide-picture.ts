import { svgElement, roundToTenth, type SvgElement } from '../../format/svg-element.ts';
import { plainText } from '../../format/text.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  inLanguage,
  message,
  renderOnPage,
  semicolon,
  type Language,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { hexOfVerdictColour, pictureColours } from '../drawn/colours.ts';
import { drawPicture, pictureFonts } from '../drawn/draw-picture.ts';
import { scenarioPictureOptions } from '../drawn/scenario-picture-options.ts';
import { wrapToWidth, type TextStyle } from '../../design/layout/text-size.ts';
import { shownDesign } from '../shown-design.ts';
import type { ToldSlide } from './simulate-slide.ts';

/** The number of a slide, the number of all slides, and the name of the design. */
export interface SlidePlace {
  readonly number: number;
  readonly of: number;
  readonly design: string;
}

export interface SlideOptions {
  readonly theme: 'light' | 'dark';
  readonly language: Language;
}

/** The size of a slide (16:9). One with very long texts gets taller. */
const usual = { width: 1600, height: 900 };
const margin = 48;
/** The minimum height of the picture. If the texts leave less, the slide grows. */
const leastPicture = 400;
const room = usual.width - 2 * margin;
const gap = 24;

const placeText: Localized = { en: '{number} / {of}' };

/**
 * The picture widths to try (documents use 700). The widest comes first, so that it wins a tie,
 * because it wraps the least text.
 */
const widths = [1000, 800, 600];
/** The scale above which a picture is no easier to read from the back of a room. */
const enoughScale = 1.6;

/**
 * Draws the design with the failures of a slide, at whichever of `widths` gives the largest text on
 * a screen.
 */
export function drawDesignForSlide(
  index: TopologyIndex,
  told: ToldSlide,
  options: SlideOptions,
): SvgElement {
  const shown = scenarioPictureOptions(index, told);
  const pictures = widths.map((width) =>
    drawPicture(index, { ...options, title: false, legend: false, width, ...shown }),
  );
  return pictures.reduce((best, each) =>
    scaleToFitSlide(each) > scaleToFitSlide(best) ? each : best,
  );
}

/** The factor that fits a picture into the space below a slide's texts, at most `enoughScale`. */
function scaleToFitSlide({ attributes: { width, height } }: SvgElement): number {
  return Math.min(enoughScale, room / Number(width), (usual.height - 220) / Number(height));
}

/**
 * Draws a slide as one picture: title, effect and design. No text is cut. The reasons and durations
 * are in the description of the picture, for whoever presents it.
 */
export function slidePicture(
  index: TopologyIndex,
  told: ToldSlide,
  place: SlidePlace,
  { theme, language }: SlideOptions,
): SvgElement {
  const colours = pictureColours[theme];
  const { ground, text, muted } = colours;
  const { shownText } = shownDesign(index, true);
  const renderOrEmpty = (each: Message | undefined): string =>
    each === undefined ? '' : shownText(renderOnPage(each, language));
  const title = plainText(renderOrEmpty(told.title));
  const separator = inLanguage(semicolon, language);
  const steps = told.steps.map(renderOrEmpty).join(separator);
  const notes = `${renderOrEmpty(told.report.sentence)} ${told.times.map(renderOrEmpty).join(separator)}`;

  const head = [
    ...wrapStyledLines(
      renderOrEmpty(told.result),
      room,
      { size: 52, bold: true },
      hexOfVerdictColour(colours, told.tone),
    ),
    ...linesWithBoldLead(renderOrEmpty(told.lost), renderOrEmpty(told.effect), text),
    ...wrapStyledLines(renderOrEmpty(told.note), room, { size: 28 }, text),
    ...wrapStyledLines(steps, room, { size: 24 }, muted),
  ];
  const number = message(placeText, { number: place.number, of: place.of });
  const numbers = wrapStyledLines(renderOrEmpty(number), 200, { size: 18 }, muted);
  const foot = wrapStyledLines(shownText(place.design), room - 200, { size: 18 }, muted);
  const top = margin / 2 + heightOf(head) + gap;
  const bottom = gap + heightOf(foot) + margin / 2;
  const height = Math.max(usual.height, top + leastPicture + bottom);
  const picture = drawDesignForSlide(index, told, { theme, language });
  const box = { x: margin, y: top, width: room, height: height - bottom - top };
  return svgElement(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      viewBox: `0 0 ${usual.width} ${roundToTenth(height)}`,
      width: usual.width,
      height,
      'font-family': pictureFonts,
    },
    svgElement('title', {}, title),
    svgElement('desc', {}, plainText(notes)),
    svgElement('rect', { width: usual.width, height, fill: ground }),
    ...textElements(head, margin, margin / 2),
    svgElement(
      'svg',
      { ...picture.attributes, ...box, preserveAspectRatio: 'xMidYMin' },
      ...picture.children,
    ),
    ...textElements(foot, margin, height - bottom + gap),
    ...textElements(numbers, usual.width - margin, height - bottom + gap, 'end'),
  );
}

interface Line extends TextStyle {
  readonly text: string;
  readonly fill: string;
  readonly height: number;
  /** The text in normal weight that follows a bold one. */
  readonly rest?: string;
}

/** Wraps a text into styled lines. The first has more space above it. */
function wrapStyledLines(
  text: string,
  width: number,
  style: TextStyle,
  fill: string,
): readonly Line[] {
  const { size } = style;
  return wrapToWidth(plainText(text), width, style).map((each, at) => ({
    ...style,
    text: each,
    fill,
    height: size * (at === 0 ? 1.5 : 1.25),
  }));
}

/** A bold sentence, and the text that follows it on the same line. */
function linesWithBoldLead(lead: string, text: string, fill: string): readonly Line[] {
  let left = plainText(lead);
  return wrapStyledLines(`${lead} ${text}`, room, { size: 28, bold: true }, fill).map((line) => {
    const strong = line.text.slice(0, left.length);
    left = left.slice(strong.length).trimStart();
    return Object.assign(line, { text: strong, rest: line.text.slice(strong.length) });
  });
}

function heightOf(lines: readonly Line[]): number {
  return lines.reduce((sum, { height }) => sum + height, 0);
}

function textElements(
  lines: readonly Line[],
  x: number,
  top: number,
  anchor?: 'end',
): readonly SvgElement[] {
  let y = top;
  return lines.map(({ text, rest = '', size, bold, fill, height }) => {
    y += height;
    const attributes = {
      x,
      y: y - size * 0.3,
      'font-size': size,
      'font-weight': bold === true ? 'bold' : undefined,
      'text-anchor': anchor,
      fill,
    };
    const plain = rest === '' ? [] : [svgElement('tspan', { 'font-weight': 'normal' }, rest)];
    return svgElement('text', attributes, text, ...plain);
  });
}
