import type { PDFDocument, PDFOperator, PDFPage, PDFRef } from '@cantoo/pdf-lib';
import { widthOf } from '../../../design/layout/text-size.ts';

/** The characters that fit in one Type 3 font: one-byte codes, without 0. */
const mostCharacters = 255;
const unitsPerSize = 1_000;

/**
 * Invisible PDF text for characters that the embedded fonts lack. They are shown as an image, and
 * this text makes them searchable and copyable.
 */
export class HiddenText {
  readonly #lib: typeof import('@cantoo/pdf-lib');
  readonly #pdf: PDFDocument;
  readonly #codes = new Map<string, number>();

  constructor(lib: typeof import('@cantoo/pdf-lib'), pdf: PDFDocument) {
    this.#lib = lib;
    this.#pdf = pdf;
  }

  /** The operators that write a line. Call {@link addFonts} once all are written. */
  operatorsFor(text: string, x: number, y: number, size: number): readonly PDFOperator[] {
    const lib = this.#lib;
    const operators = [lib.beginText(), lib.moveText(x, y)];
    let run: number[] = [];
    let font = -1;
    const flush = (): void => {
      if (run.length === 0) return;
      const hex = run.map((code) => code.toString(16).padStart(2, '0')).join('');
      operators.push(
        lib.setFontAndSize(fontName(font), size),
        lib.showText(lib.PDFHexString.of(hex)),
      );
      run = [];
    };
    for (const character of inVisualOrder(text)) {
      const at = this.#codeOf(character);
      const own = Math.floor(at / mostCharacters);
      if (own !== font) flush();
      font = own;
      run.push(1 + (at % mostCharacters));
    }
    flush();
    return [...operators, lib.endText()];
  }

  addFonts(page: PDFPage): void {
    const characters = [...this.#codes.keys()];
    for (let at = 0; at * mostCharacters < characters.length; at += 1) {
      const own = characters.slice(at * mostCharacters, (at + 1) * mostCharacters);
      page.node.setFontDictionary(
        this.#lib.PDFName.of(fontName(at)),
        this.#createInvisibleFont(own),
      );
    }
  }

  #codeOf(character: string): number {
    const known = this.#codes.get(character);
    if (known !== undefined) return known;
    this.#codes.set(character, this.#codes.size);
    return this.#codes.size - 1;
  }

  /** A font whose characters are as wide as in the picture, and draw nothing. */
  #createInvisibleFont(characters: readonly string[]): PDFRef {
    const { context } = this.#pdf;
    const widths = characters.map((each) => Math.round(widthOf(each, { size: unitsPerSize })));
    const shapes = new Map<number, PDFRef>();
    for (const width of widths) {
      if (!shapes.has(width)) {
        shapes.set(width, context.register(context.stream(`${width} 0 d0`)));
      }
    }
    return context.register(
      context.obj({
        Type: 'Font',
        Subtype: 'Type3',
        FontBBox: [0, -200, unitsPerSize, 800],
        FontMatrix: [1 / unitsPerSize, 0, 0, 1 / unitsPerSize, 0, 0],
        CharProcs: Object.fromEntries(Array.from(shapes, ([width, ref]) => [`w${width}`, ref])),
        Encoding: { Type: 'Encoding', Differences: [1, ...widths.map((width) => `w${width}`)] },
        FirstChar: 1,
        LastChar: characters.length,
        Widths: widths,
        Resources: {},
        ToUnicode: context.register(context.flateStream(unicodeMap(characters))),
      }),
    );
  }
}

/** Hebrew, Arabic and their relatives. */
const rightToLeft =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc](?:[^A-Za-z\d]*[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc])*/gu;

/**
 * Reverses runs of right-to-left script into visual order. PDF viewers reverse them back for
 * copying and search.
 */
function inVisualOrder(text: string): string {
  return text.replace(rightToLeft, (words) => [...words].toReversed().join(''));
}

function fontName(at: number): string {
  return `Hidden${at}`;
}

/** Says which character each code of a font is (PDF 32000-1, 9.10.3). */
function unicodeMap(characters: readonly string[]): string {
  const hex = (code: number, digits: number): string => code.toString(16).padStart(digits, '0');
  const lines = characters.map((character, at) => {
    const units = Array.from({ length: character.length }, (_, unit) =>
      hex(character.charCodeAt(unit), 4),
    );
    return `<${hex(at + 1, 2)}> <${units.join('')}>`;
  });
  const blocks = [];
  // Write the entries in blocks of 100, the limit for one `beginbfchar`.
  for (let at = 0; at < lines.length; at += 100) {
    const own = lines.slice(at, at + 100);
    blocks.push(`${own.length} beginbfchar`, ...own, 'endbfchar');
  }
  return [
    '/CIDInit /ProcSet findresource begin',
    '12 dict begin',
    'begincmap',
    '/CMapName /Quorate def',
    '/CMapType 2 def',
    '1 begincodespacerange',
    '<00> <ff>',
    'endcodespacerange',
    ...blocks,
    'endcmap',
    'CMapName currentdict /CMap defineresource pop',
    'end',
    'end',
  ].join('\n');
}
