import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { svgElement, svgMarkup, type SvgElement } from './svg-element.ts';
import { xmlText } from './xml.ts';

/**
 * The style of a cell. It is not escaped, so it must not contain user text. An empty value prints
 * only the key, as a named style.
 */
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
  /** Whether it is about a service. An import then does not take it for a role or a host. */
  readonly isService?: boolean;
}

/** A shape that other cells can refer to. */
export interface DrawioShape {
  readonly id: string;
  readonly area: DrawioArea;
}

type LineEnd = DrawioShape | { readonly x: number; readonly y: number };

/** The parts of a cell that `drawioDigest` hashes. Position and colours are excluded. */
export interface CellMeaning {
  readonly id: string;
  /** The label, as HTML. */
  readonly value: string;
  /** The id of a shape's parent, or the ids of a line's source and target. */
  readonly tiedTo: readonly string[];
}

/** The style that marks the legend's layer. */
export const legendStyle = 'legend=1;';

/** The attribute that marks a label's line about a service. */
export const serviceMark = 'class="service"';

/**
 * A hash of the cells' labels and connections, to detect edits. Saving in draw.io or moving shapes
 * does not change it.
 */
export function drawioDigest(cells: readonly CellMeaning[]): string {
  const lines = cells.map(({ id, value, tiedTo }) =>
    JSON.stringify([id, value.replace(/<[^<>]*>|&nbsp;|\s/g, ''), tiedTo]),
  );
  return bytesToHex(sha256(utf8ToBytes(lines.toSorted().join()))).slice(0, 12);
}

/** Collects the cells of one draw.io page. Later cells are drawn on top. */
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

  /**
   * Adds a shape.
   * @param area in page coordinates, even if the shape has a `parent`
   */
  addShape(
    area: DrawioArea,
    label: readonly LabelLine[],
    style: DrawioStyle,
    parent?: DrawioShape,
  ): DrawioShape {
    const { width, height } = area;
    const [x, y] = [area.x - (parent?.area.x ?? 0), area.y - (parent?.area.y ?? 0)];
    const geometry = svgElement('mxGeometry', { x, y, width, height, as: 'geometry' });
    return {
      id: this.#addCell(label, style, { vertex: 1, parent: parent?.id ?? this.#layer }, geometry),
      area,
    };
  }

  /** Adds a line. An end that is a shape stays attached when the shape moves. */
  addLine(from: LineEnd, to: LineEnd, label: readonly LabelLine[], style: DrawioStyle): void {
    const ends = { sourcePoint: from, targetPoint: to };
    const points = Object.entries(ends).flatMap(([as, end]) =>
      'id' in end ? [] : [svgElement('mxPoint', { ...end, as })],
    );
    const [source, target] = [from, to].map((end) => ('id' in end ? end.id : undefined));
    // Places the label at the target end of the line.
    const offset = svgElement('mxPoint', { x: 20, y: -9, as: 'offset' });
    const geometry = svgElement(
      'mxGeometry',
      { x: 1, relative: 1, as: 'geometry' },
      ...points,
      offset,
    );
    this.#addCell(label, style, { edge: 1, parent: this.#layer, source, target }, geometry);
  }

  /**
   * Prints the file uncompressed, so that it can be diffed.
   * @param data custom page properties, which draw.io keeps when it saves. The digest is added as
   * `cells`.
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

  #addCell(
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
    const value = label.map(labelLineHtml).join('<br>');
    const ties = more['edge'] === undefined ? [more['parent']] : [more['source'], more['target']];
    const tiedTo = ties.map((each) => String(each ?? ''));
    if (this.#layer === '1') this.#meanings.push({ id, value, tiedTo });
    this.#cells.push(svgElement('mxCell', { id, value, style: rules.join(''), ...more }, geometry));
    return id;
  }
}

/** One label line as HTML. The text is escaped here, and again when it becomes an XML attribute. */
function labelLineHtml({ text, bold = false, size, isService }: LabelLine): string {
  const quoted = bold ? `<b>${xmlText(text)}</b>` : xmlText(text);
  const mark = isService ? ` ${serviceMark}` : '';
  return size === undefined ? quoted : `<span${mark} style="font-size:${size}px">${quoted}</span>`;
}
