import type { PDFDocument, PDFFont, PDFPage } from '@cantoo/pdf-lib';
import { svgElement, type SvgElement } from '../../../format/svg-element.ts';
import { widthOf } from '../../../design/layout/text-size.ts';
import { HiddenText } from './hidden-text.ts';

/** PDF points per CSS pixel. */
export const point = 0.75;

/** The accumulated transform and inherited attributes for an SVG element and its children. */
interface Pen {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
  readonly attributes: SvgElement['attributes'];
}

/**
 * Draws an SVG picture on a new PDF page, with vector lines and text in `fonts`. `unwritten` has
 * the texts that these fonts cannot show. They are added only as invisible, searchable text, so the
 * caller must draw them as an image.
 */
export function addPicturePage(
  lib: typeof import('@cantoo/pdf-lib'),
  pdf: PDFDocument,
  picture: SvgElement,
  fonts: { readonly regular: PDFFont; readonly bold: PDFFont },
): { readonly page: PDFPage; readonly unwritten: readonly SvgElement[] } {
  const box = String(picture.attributes['viewBox'] ?? '').split(/\s+/);
  const [left = 0, top = 0, width = 0, height = 0] = box.map(Number);
  const page = pdf.addPage([width * point, height * point]);
  const painter = new PagePainter(lib, pdf, page, fonts);
  painter.draw(picture, { x: -left, y: -top, scale: 1, attributes: {} });
  return { page, unwritten: painter.finish() };
}

function numericAttribute({ attributes }: Pick<SvgElement, 'attributes'>, name: string): number {
  return Number(attributes[name] ?? 0);
}

class PagePainter {
  readonly #lib: typeof import('@cantoo/pdf-lib');
  readonly #page: PDFPage;
  readonly #fonts: { readonly regular: PDFFont; readonly bold: PDFFont };
  readonly #covered: ReadonlySet<number>;
  readonly #hidden: HiddenText;
  readonly #unwritten: SvgElement[] = [];

  constructor(
    lib: typeof import('@cantoo/pdf-lib'),
    pdf: PDFDocument,
    page: PDFPage,
    fonts: { readonly regular: PDFFont; readonly bold: PDFFont },
  ) {
    this.#lib = lib;
    this.#page = page;
    this.#fonts = fonts;
    // The code points that can be written as text. Hebrew is excluded, because pdf-lib cannot mix
    // writing directions in a line.
    this.#covered = new Set(
      fonts.regular
        .getCharacterSet()
        .filter((code) => code < 0x5_90 || (code >= 0x1e_00 && code < 0xfb_1d)),
    );
    this.#hidden = new HiddenText(lib, pdf);
    page.pushOperators(lib.setLineJoin(lib.LineJoinStyle.Round));
  }

  finish(): readonly SvgElement[] {
    this.#hidden.addFonts(this.#page);
    return this.#unwritten;
  }

  draw(element: SvgElement, outer: Pen): void {
    const pen = graphicsStateOf(element, outer);
    switch (element.name) {
      case 'svg':
      case 'g':
        for (const child of element.children) if (typeof child !== 'string') this.draw(child, pen);
        return;
      case 'text':
        this.#drawText(element, pen);
        return;
      default: {
        const d = pathDataOf(element);
        if (d !== undefined) this.#drawPath(d, pen);
      }
    }
  }

  #drawPath(d: string, { x, y, scale, attributes }: Pen): void {
    const [fill, stroke] = [attributes['fill'], attributes['stroke']].map((colour) =>
      colour === undefined || colour === 'none' ? undefined : this.#parseColour(String(colour)),
    );
    const dashes = attributes['stroke-dasharray'];
    const rounded = attributes['stroke-linecap'] === 'round';
    this.#page.drawSvgPath(d, {
      x: x * point,
      y: this.#page.getHeight() - y * point,
      scale: scale * point,
      ...(fill !== undefined && { color: fill }),
      ...(stroke !== undefined && {
        borderColor: stroke,
        borderWidth: Number(attributes['stroke-width'] ?? 1),
      }),
      ...(dashes !== undefined && { borderDashArray: String(dashes).split(' ').map(Number) }),
      ...(attributes['opacity'] !== undefined && { opacity: Number(attributes['opacity']) }),
      ...(rounded && { borderLineCap: this.#lib.LineCapStyle.Round }),
    });
  }

  #drawText(element: SvgElement, { x, y, attributes }: Pen): void {
    const text = element.children.join('');
    const size = Number(attributes['font-size'] ?? 12) * point;
    const font = this.#fonts[attributes['font-weight'] === 'bold' ? 'bold' : 'regular'];
    const left = (x + numericAttribute(element, 'x')) * point;
    const base = this.#page.getHeight() - (y + numericAttribute(element, 'y')) * point;
    const share = { middle: 0.5, end: 1 }[String(attributes['text-anchor'])] ?? 0;
    if ([...text].every((character) => this.#covered.has(character.codePointAt(0) ?? 0))) {
      this.#page.drawText(text, {
        x: left - share * font.widthOfTextAtSize(text, size),
        y: base,
        size,
        font,
        color: this.#parseColour(String(attributes['fill'] ?? '#000000')),
      });
      return;
    }
    const start = left - share * widthOf(text, { size });
    this.#page.pushOperators(...this.#hidden.operatorsFor(text, start, base, size));
    const shifted = {
      x: x + numericAttribute(element, 'x'),
      y: y + numericAttribute(element, 'y'),
    };
    this.#unwritten.push(
      svgElement('text', { ...element.attributes, ...shifted }, ...element.children),
    );
  }

  /** Converts `#rgb` or `#rrggbb` to a PDF colour. */
  #parseColour(hex: string) {
    const digits = /^#[\da-f]{3}$/i.test(hex) ? hex.replace(/[\da-f]/gi, '$&$&') : hex;
    const [red = 0, green = 0, blue = 0] = [1, 3, 5].map(
      (at) => (Number.parseInt(digits.slice(at, at + 2), 16) || 0) / 255,
    );
    return this.#lib.rgb(red, green, blue);
  }
}

/** Combines the transform and attributes of an element with those that it inherits in `outer`. */
function graphicsStateOf({ attributes }: SvgElement, outer: Pen): Pen {
  const transform = String(attributes['transform'] ?? '');
  const [, x = 0, y = 0] = /translate\((\S+) (\S+)\)/.exec(transform)?.map(Number) ?? [];
  const [, scale = 1] = /scale\((\S+)\)/.exec(transform)?.map(Number) ?? [];
  return {
    x: outer.x + outer.scale * x,
    y: outer.y + outer.scale * y,
    scale: outer.scale * scale,
    attributes: { ...outer.attributes, ...attributes },
  };
}

/** The outline of a shape as path data. */
function pathDataOf(shape: SvgElement): string | undefined {
  const number = (name: string): number => numericAttribute(shape, name);
  switch (shape.name) {
    case 'path':
      return String(shape.attributes['d'] ?? '');
    case 'rect':
      return rectPath(shape);
    case 'polygon':
      return `M${String(shape.attributes['points'] ?? '')}z`;
    case 'line':
      return `M${number('x1')} ${number('y1')}L${number('x2')} ${number('y2')}`;
    case 'circle':
    case 'ellipse': {
      const [rx, ry] = [number('r') || number('rx'), number('r') || number('ry')];
      const half = `a${rx} ${ry} 0 1 0`;
      return `M${number('cx') - rx} ${number('cy')}${half} ${2 * rx} 0${half} ${-2 * rx} 0z`;
    }
    default:
      return undefined;
  }
}

/** A rectangle with round corners. */
function rectPath(rect: SvgElement): string {
  const [x, y, width, height] = ['x', 'y', 'width', 'height'].map((name) =>
    numericAttribute(rect, name),
  );
  const radius = Math.min(numericAttribute(rect, 'rx'), (width ?? 0) / 2, (height ?? 0) / 2);
  const [across, down] = [(width ?? 0) - 2 * radius, (height ?? 0) - 2 * radius];
  if (radius === 0) return `M${x} ${y}h${across}v${down}h${-across}z`;
  const corner = (dx: number, dy: number): string =>
    `a${radius} ${radius} 0 0 1 ${dx * radius} ${dy * radius}`;
  return `M${(x ?? 0) + radius} ${y}h${across}${corner(1, 1)}v${down}${corner(-1, 1)}h${-across}${corner(-1, -1)}v${-down}${corner(1, -1)}z`;
}
