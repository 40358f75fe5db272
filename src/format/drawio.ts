import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { svgElement, svgMarkup, type SvgElement } from './svg-element.ts';
import { xmlText } from './xml.ts';

/** Keys and values are the program's own, never free text. An empty value names a style. */
export type DrawioStyle = Readonly<Record<string, string | number | undefined>>;

export interface DrawioArea {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A line of a label. The text is free text. */
export interface LabelLine {
  readonly text: string;
  readonly bold?: boolean;
  readonly size?: number;
}

/** A shape that other cells can refer to. */
export interface DrawioShape {
  readonly id: string;
  readonly area: DrawioArea;
}

type LineEnd = DrawioShape | { readonly x: number; readonly y: number };

/** What a cell says. Its position and its colours say nothing. */
export interface CellMeaning {
  readonly id: string;
  /** HTML. */
  readonly value: string;
  /** The box of a shape, or the shapes at the ends of a line. */
  readonly tiedTo: readonly string[];
}

/** The style of the layer whose cells only explain the others. */
export const legendStyle = 'legend=1;';

/** Stays the same if draw.io saves the cells in its own way, or somebody only moves them. */
export function drawioDigest(cells: readonly CellMeaning[]): string {
  const lines = cells.map(({ id, value, tiedTo }) =>
    JSON.stringify([id, value.replace(/<[^<>]*>|&nbsp;|\s/g, ''), tiedTo]),
  );
  return bytesToHex(sha256(utf8ToBytes(lines.toSorted().join()))).slice(0, 12);
}

/** Collects the cells of one page of a draw.io file, from the bottom to the top. */
export class DrawioPageWriter {
  readonly #cells: SvgElement[] = [];
  readonly #meanings: CellMeaning[] = [];
  #layer = '1';

  /** Puts all further cells on the layer of the legend, which readers can hide. */
  beginLegend(name: string): void {
    this.#layer = String(this.#cells.length + 2);
    this.#cells.push(
      svgElement('mxCell', { id: this.#layer, value: name, style: legendStyle, parent: '0' }),
    );
  }

  /** @param area on the page, also for a shape inside another one */
  shape(
    area: DrawioArea,
    label: readonly LabelLine[],
    style: DrawioStyle,
    parent?: DrawioShape,
  ): DrawioShape {
    const { width, height } = area;
    const [x, y] = [area.x - (parent?.area.x ?? 0), area.y - (parent?.area.y ?? 0)];
    const geometry = svgElement('mxGeometry', { x, y, width, height, as: 'geometry' });
    return {
      id: this.#add(label, style, { vertex: 1, parent: parent?.id ?? this.#layer }, geometry),
      area,
    };
  }

  /** A line stays attached to the shapes at its ends when they move. */
  line(from: LineEnd, to: LineEnd, label: readonly LabelLine[], style: DrawioStyle): void {
    const ends = { sourcePoint: from, targetPoint: to };
    const points = Object.entries(ends).flatMap(([as, end]) =>
      'id' in end ? [] : [svgElement('mxPoint', { ...end, as })],
    );
    const [source, target] = [from, to].map((end) => ('id' in end ? end.id : undefined));
    // The label is at the end of the line, where it says what arrives.
    const offset = svgElement('mxPoint', { x: 20, y: -9, as: 'offset' });
    const geometry = svgElement(
      'mxGeometry',
      { x: 1, relative: 1, as: 'geometry' },
      ...points,
      offset,
    );
    this.#add(label, style, { edge: 1, parent: this.#layer, source, target }, geometry);
  }

  /**
   * The file, not compressed, so that it can be compared.
   * @param data properties of the page, which draw.io keeps when it saves the file. `cells` is added
   */
  print(
    name: string,
    background: string,
    data: Readonly<Record<string, string | undefined>>,
  ): string {
    const root = svgElement(
      'root',
      {},
      svgElement(
        'object',
        { id: '0', label: '', ...data, cells: drawioDigest(this.#meanings) },
        svgElement('mxCell', {}),
      ),
      svgElement('mxCell', { id: '1', parent: '0' }),
      ...this.#cells,
    );
    const model = svgElement('mxGraphModel', { grid: 0, page: 0, background }, root);
    return svgMarkup(
      svgElement(
        'mxfile',
        { host: 'Quorate' },
        svgElement('diagram', { id: 'design', name }, model),
      ),
    );
  }

  #add(
    label: readonly LabelLine[],
    style: DrawioStyle,
    more: DrawioStyle,
    geometry: SvgElement,
  ): string {
    const id = String(this.#cells.length + 2);
    const rules = Object.entries<DrawioStyle[string]>({ ...style, html: 1 }).flatMap(
      ([key, value]) =>
        value === undefined ? [] : [value === '' ? `${key};` : `${key}=${value};`],
    );
    const value = label.map(htmlOf).join('<br>');
    const ties = more['edge'] === undefined ? [more['parent']] : [more['source'], more['target']];
    const tiedTo = ties.map((each) => String(each ?? ''));
    if (this.#layer === '1') this.#meanings.push({ id, value, tiedTo });
    this.#cells.push(svgElement('mxCell', { id, value, style: rules.join(''), ...more }, geometry));
    return id;
  }
}

/** A label is HTML inside an attribute, so its text is quoted twice: here, and with the attribute. */
function htmlOf({ text, bold = false, size }: LabelLine): string {
  const quoted = bold ? `<b>${xmlText(text)}</b>` : xmlText(text);
  return size === undefined ? quoted : `<span style="font-size:${size}px">${quoted}</span>`;
}
