import { svgElement, roundToTenth, type SvgElement } from '../../format/svg-element.ts';
import { kindStrokes } from '../../design/model/wording/kind-icons.ts';
import type { Language } from '../../design/model/message.ts';
import { textBoundingBox, fitTextForAnyFont, type PlacedText } from './any-font.ts';
import type { PictureColours } from './colours.ts';
import type { Marks } from './options.ts';
import { edge, smallSizes, usualSizes, type PictureSizes } from './sizes.ts';
import type { PictureBox } from './table.ts';

/** The layers of the drawing, from bottom to top. */
export const sheetLayers = [
  'titles',
  'places',
  'links',
  'labels',
  'cards',
  'icons',
  'joins',
  'notes',
  'legend',
] as const;
export type SheetLayer = (typeof sheetLayers)[number];

export interface LineOptions {
  readonly size?: number;
  readonly bold?: boolean;
  readonly anchor?: 'middle' | 'end';
}

export const dashes = '4 3';

/** How the lines of a layer are drawn. */
const pens: Readonly<Partial<Record<SheetLayer, Readonly<Record<string, string | number>>>>> = {
  links: { fill: 'none', 'stroke-width': 1.5 },
  icons: {
    fill: 'none',
    'stroke-width': 2,
    'stroke-linecap': 'round',
    'stroke-linejoin': 'round',
  },
};

type Rect = readonly [
  box: PictureBox,
  radius: number,
  fill: string,
  stroke: string,
  more?: Readonly<Record<string, string | number | undefined>>,
];

/** Opacity of what is not emphasised. */
const pale = 0.35;

export interface SheetLook {
  /** Whether the picture has no text. */
  readonly small?: boolean;
  readonly marked?: Marks | undefined;
}

/** The drawing surface of one picture. It collects SVG elements by layer. */
export class PictureSheet {
  readonly colours: PictureColours;
  readonly language: Language;
  readonly small: boolean;
  readonly sizes: PictureSizes;
  readonly #marked: Marks | undefined;
  readonly layers: Readonly<Record<SheetLayer, SvgElement[]>> = {
    titles: [],
    places: [],
    links: [],
    labels: [],
    cards: [],
    icons: [],
    joins: [],
    notes: [],
    legend: [],
  };
  /** Where each element is drawn, by its id. */
  readonly areas = new Map<string, Readonly<PictureBox>>();
  /** Where the names of locations are drawn. */
  readonly locationNames: PictureBox[] = [];
  readonly #texts = new Map<SvgElement, PlacedText>();
  /** The boxes whose edges no text may cross, see `fitTextForAnyFont`. */
  readonly #edges: PictureBox[] = [];
  /** The vertical cursor: the y at which drawing continues. */
  y: number = edge;

  constructor(
    colours: PictureColours,
    language: Language,
    { small = false, marked }: SheetLook = {},
  ) {
    this.colours = colours;
    this.language = language;
    this.small = small;
    this.#marked = marked;
    this.sizes = small ? smallSizes : usualSizes;
  }

  /** Adds a line of text. The default size is 12. */
  drawText(
    layer: SheetLayer,
    words: string,
    x: number,
    y: number,
    fill: string,
    { size = 12, bold = false, anchor }: LineOptions = {},
  ): void {
    if (words === '') return;
    const attributes = {
      x,
      y,
      fill,
      'font-size': size === 12 ? undefined : String(size),
      'font-weight': bold ? 'bold' : undefined,
      'text-anchor': anchor,
    };
    const element = svgElement('text', attributes, words);
    const placed = { words, x, y, size, bold, anchor };
    this.layers[layer].push(element);
    this.#texts.set(element, placed);
    this.addTextBoundary(textBoundingBox(placed));
  }

  /** Registers an area whose left and right edges no text may cross, even in a wider font. */
  addTextBoundary(area: PictureBox): void {
    this.#edges.push({ ...area });
  }

  drawRect(layer: SheetLayer, ...[box, radius, fill, stroke, more]: Rect): void {
    const { x, y, width, height } = box;
    const attributes = { x, y, width, height, rx: radius, fill, stroke, ...more };
    this.layers[layer].push(svgElement('rect', attributes));
    this.addTextBoundary(box);
  }

  /** Draws a rectangle that represents the design's `elements`, and records it in `areas`. */
  drawElementBox(
    layer: SheetLayer,
    elements: readonly string[],
    ...[box, radius, fill, stroke, more]: Rect
  ): void {
    this.drawRect(layer, box, radius, fill, stroke, { ...more, ...this.#emphasisStyle(elements) });
    for (const id of elements) this.areas.set(id, { ...box });
  }

  /** The look of a shape, if any elements of the picture are emphasised. */
  #emphasisStyle(ids: readonly string[]): Readonly<Record<string, string | number>> {
    if (this.#marked === undefined) return {};
    const { ids: marked, tone } = this.#marked;
    if (!ids.some((id) => marked.has(id))) return tone === undefined ? { opacity: pale } : {};
    const { text, bad, amber, cards } = this.colours;
    const stroke = { bad, amber, good: cards['load-balancer'].ink, plain: text }[tone ?? 'plain'];
    return { stroke, 'stroke-width': 3 };
  }

  drawIcon(
    kind: keyof typeof kindStrokes,
    x: number,
    y: number,
    size: number,
    colour: string,
  ): void {
    const scale = Math.round((size / 24) * 100) / 100;
    const transform = `translate(${roundToTenth(x)} ${roundToTenth(y)}) scale(${scale})`;
    this.layers.icons.push(svgElement('path', { d: kindStrokes[kind], stroke: colour, transform }));
  }

  drawPath(
    layer: SheetLayer,
    d: string,
    stroke: string,
    width = 1.5,
    more: Readonly<Record<string, string | undefined>> = {},
  ): void {
    this.layers[layer].push(svgElement('path', { d, stroke, 'stroke-width': width, ...more }));
  }

  /** Everything that is drawn, with a group for each layer. */
  toSvgGroups(): readonly SvgElement[] {
    return sheetLayers.flatMap((layer) => {
      const elements = this.layers[layer].map((element) => {
        const text = this.#texts.get(element);
        return text === undefined ? element : fitTextForAnyFont(element, text, this.#edges);
      });
      if (elements.length === 0) return [];
      const isPale = this.#marked !== undefined && this.#marked.tone === undefined;
      const opacity = isPale && (layer === 'links' || layer === 'joins') ? pale : undefined;
      return [svgElement('g', { class: layer, ...pens[layer], opacity }, ...elements)];
    });
  }

  /** An arrow head to the right. */
  drawArrowHead(layer: SheetLayer, x: number, y: number, fill = this.colours.line): void {
    const d = `M${roundToTenth(x)} ${roundToTenth(y)}l-7 -4v8z`;
    this.layers[layer].push(svgElement('path', { d, fill }));
  }
}
