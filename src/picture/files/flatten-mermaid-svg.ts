import { roundToTenth, singleLineSvgTag, type SvgAttributes } from '../../format/svg-element.ts';
import { parseSvg, svgTextOf, type ParsedSvgElement } from '../../format/svg-tree.ts';
import { unmaskEntityCodes } from './label-codes.ts';
import { pictureColours, type PictureColours } from '../drawn/colours.ts';
import { grounds, type PaintTheme } from './mermaid-look.ts';
import { arrowHeadFromMarker, boundsOfPillShape, pointsOf } from './mermaid-shapes.ts';

/** The font size of Mermaid's themes, in pixels. */
const fontSize = 16;

/** What an element belongs to, which decides its colours. */
type Part = 'node' | 'box' | 'line' | 'words';

interface Place {
  /** The offset from the enclosing `<g>` in the output. */
  readonly x: number;
  readonly y: number;
  readonly part: Part;
  /** The centre x of the enclosing subgraph, on which its title is centred. */
  readonly centre?: number;
  /** The colour of the title of the enclosing subgraph, if that is only an outline. */
  readonly titleFill?: string | undefined;
}

/**
 * Rewrites an SVG from Mermaid so that it looks the same in every program. Shapes have their own
 * colours instead of a style sheet, each line of text is one element, and there are no ids. Each
 * element is on its own line, so that two versions can be compared and merged. An unreadable SVG is
 * returned unchanged.
 */
export function flattenMermaidSvg(drawn: string, theme: PaintTheme, fontFamily: string): string {
  const tree = parseSvg(drawn);
  const box = tree?.attributes['viewBox']?.split(/\s+/).map(Number);
  if (tree === undefined || box === undefined || box.length !== 4 || !box.every(Number.isFinite)) {
    return drawn;
  }
  const [left = 0, top = 0, width = 0, height = 0] = box;
  const [x, y] = [Math.floor(left), Math.floor(top)];
  const [right, bottom] = [Math.ceil(left + width), Math.ceil(top + height)];
  const lines = new PlainPicture(tree, theme).toMarkupLines();
  const head = singleLineSvgTag('svg', {
    xmlns: 'http://www.w3.org/2000/svg',
    width: right - x,
    height: bottom - y,
    viewBox: `${x} ${y} ${right - x} ${bottom - y}`,
    'font-family': fontFamily.replaceAll('"', ''),
    'font-size': fontSize,
    'text-anchor': 'middle',
    fill: pictureColours[theme].text,
  }).replace(/\/>$/, '>');
  return `${[head, ...lines, '</svg>'].join('\n')}\n`;
}

class PlainPicture {
  readonly #tree: ParsedSvgElement;
  readonly #colours: PictureColours;
  readonly #markers = new Map<string, ParsedSvgElement>();

  constructor(tree: ParsedSvgElement, theme: PaintTheme) {
    this.#tree = tree;
    this.#colours = { ...pictureColours[theme], ground: grounds[theme] };
    this.#collectMarkers(tree);
  }

  toMarkupLines(): string[] {
    return this.#convertChildren(this.#tree, { x: 0, y: 0, part: 'node' });
  }

  #collectMarkers(element: ParsedSvgElement): void {
    for (const child of elementsIn(element)) {
      if (child.name === 'marker') this.#markers.set(child.attributes['id'] ?? '', child);
      else this.#collectMarkers(child);
    }
  }

  #convertChildren(element: ParsedSvgElement, place: Place): string[] {
    const children = elementsIn(element);
    const outline = mergeFillAndOutline(children);
    if (outline !== undefined) return this.#convertShape(outline, place);
    return children.flatMap((child) => this.#convertElement(child, place));
  }

  #convertElement(element: ParsedSvgElement, place: Place): string[] {
    switch (element.name) {
      case 'g':
        return this.#convertGroup(element, place);
      case 'text':
        return this.#convertText(element, place);
      case 'path':
        return place.part === 'line'
          ? this.#convertEdge(element, place)
          : this.#convertShape(element, place);
      case 'rect':
      case 'circle':
      case 'ellipse':
      case 'polygon':
      case 'line':
        return this.#convertShape(element, place);
      default:
        return [];
    }
  }

  #convertGroup(element: ParsedSvgElement, place: Place): string[] {
    const classes = (element.attributes['class'] ?? '').split(/\s+/);
    const { x, y } = translateOffsetOf(element);
    const at = { x: place.x + x, y: place.y + y };
    if (classes.includes('node') || classes.includes('root')) {
      const lines = this.#convertChildren(element, { x: 0, y: 0, part: 'node' });
      const [dx, dy] = [roundToTenth(at.x), roundToTenth(at.y)];
      if (lines.length === 0 || (dx === 0 && dy === 0)) return lines;
      return [`<g transform="translate(${dx} ${dy})">`, ...lines, '</g>'];
    }
    const part: Part = classes.includes('cluster')
      ? 'box'
      : classes.includes('edgePaths')
        ? 'line'
        : classes.some((name) => name === 'edgeLabels' || name === 'label' || name === 'edgeLabel')
          ? 'words'
          : place.part;
    if (classes.includes('cluster')) {
      const [rect] = elementsIn(element).filter(({ name }) => name === 'rect');
      const { x: left = 0, width = 0 } = rect?.attributes ?? {};
      const { fill, stroke } = styleOf(rect ?? element, ['fill', 'stroke']);
      return this.#convertChildren(element, {
        ...at,
        part,
        titleFill: fill === 'none' && stroke !== 'none' ? stroke : undefined,
        centre: at.x + Number(left) + Number(width) / 2,
      });
    }
    return this.#convertChildren(element, { ...place, ...at, part });
  }

  #convertText(element: ParsedSvgElement, place: Place): string[] {
    const rows = elementsIn(element).filter(({ name }) => name === 'tspan');
    const { fill = place.titleFill, ...style } = styleOf(element, ['fill', 'opacity']);
    return (rows.length === 0 ? [element] : rows).flatMap((row) => {
      const text = unmaskEntityCodes(svgTextOf(row)).replace(/\s+/g, ' ').trim();
      if (text === '') return [];
      const { y, dy } = row.attributes;
      const x = roundToTenth(place.centre ?? place.x);
      const attributes = {
        x: x === 0 ? undefined : x,
        y: place.y + toPixels(y) + toPixels(dy),
        fill: fill === pictureColours.light.text ? undefined : fill,
        ...style,
        ...fontAttributes(row),
      };
      return [singleLineSvgTag('text', attributes, text)];
    });
  }

  #convertShape(element: ParsedSvgElement, place: Place): string[] {
    const { attributes, name } = element;
    const number = (key: string): number => Number(attributes[key] ?? 0);
    const paint = this.#paintOf(element, place.part);
    const { x, y } = translateOffsetOf(element);
    const [dx, dy] = [place.x + x, place.y + y];
    switch (name) {
      case 'rect': {
        const [width, height] = [number('width'), number('height')];
        if (width <= 0 || height <= 0) return [];
        const radius = styleOf(element, ['rx'])['rx'] ?? attributes['rx'];
        const rx = radius === undefined ? undefined : toPixels(radius);
        const box = { x: dx + number('x'), y: dy + number('y'), width, height, rx };
        return [singleLineSvgTag('rect', { ...box, ...paint })];
      }
      case 'circle':
        return [
          singleLineSvgTag('circle', {
            cx: dx + number('cx'),
            cy: dy + number('cy'),
            r: number('r'),
            ...paint,
          }),
        ];
      case 'polygon': {
        const points = pointsOf(attributes['points'] ?? '').map(
          (point) => `${roundToTenth(point.x + dx)},${roundToTenth(point.y + dy)}`,
        );
        return [singleLineSvgTag('polygon', { points: points.join(' '), ...paint })];
      }
      case 'path': {
        const d = attributes['d'] ?? '';
        const pill = boundsOfPillShape(d);
        if (pill !== undefined) {
          const box = { ...pill, x: dx + pill.x, y: dy + pill.y, rx: pill.height / 2 };
          return [singleLineSvgTag('rect', { ...box, ...paint })];
        }
        return [
          singleLineSvgTag('path', { d: roundedPath(d), transform: translateBy(dx, dy), ...paint }),
        ];
      }
      default: {
        const kept = Object.entries(attributes).filter(([key]) => /^(?:[cr]?[xy][12]?)$/.test(key));
        const shape = Object.fromEntries(kept.map(([key, value]) => [key, Number(value)]));
        return [singleLineSvgTag(name, { ...shape, transform: translateBy(dx, dy), ...paint })];
      }
    }
  }

  /** A line between shapes, with its arrow heads. */
  #convertEdge(element: ParsedSvgElement, place: Place): string[] {
    const { d = '', class: classes = '' } = element.attributes;
    const own = styleOf(element, ['stroke', 'stroke-width', 'stroke-dasharray', 'opacity']);
    if (classes.includes('edge-thickness-invisible') || own['stroke'] === 'none') return [];
    const stroke = own['stroke'] ?? this.#colours.line;
    const dashes = classes.includes('dotted') ? '2' : classes.includes('dashed') ? '3' : undefined;
    const transform = translateBy(place.x, place.y);
    const line = singleLineSvgTag('path', {
      d: roundedPath(d),
      transform,
      fill: 'none',
      stroke,
      'stroke-width': classes.includes('edge-thickness-thick') ? 3.5 : undefined,
      'stroke-dasharray': dashes,
      ...own,
    });
    const points = pointsOf(d);
    const heads = [
      this.#arrowHeadOf(element, 'marker-start', points),
      this.#arrowHeadOf(element, 'marker-end', points.toReversed()),
    ].flatMap((head) => {
      if (head === undefined) return [];
      const fill = head.open ? 'none' : stroke;
      const width = roundToTenth(head.width);
      return [
        singleLineSvgTag('path', { d: head.path, transform, fill, stroke, 'stroke-width': width }),
      ];
    });
    return [line, ...heads];
  }

  #arrowHeadOf(
    element: ParsedSvgElement,
    side: 'marker-start' | 'marker-end',
    points: ReturnType<typeof pointsOf>,
  ): ReturnType<typeof arrowHeadFromMarker> {
    const id = /#([^)"']+)/.exec(element.attributes[side] ?? '')?.[1];
    const marker = this.#markers.get(id ?? '');
    const [end] = points;
    const before = points.find(
      (point) => end !== undefined && Math.hypot(point.x - end.x, point.y - end.y) > 0.5,
    );
    if (marker === undefined || end === undefined || before === undefined) return undefined;
    // A start marker is also oriented in the line's direction, so mirror `before` through the end
    // point.
    const along = { x: 2 * end.x - before.x, y: 2 * end.y - before.y };
    return arrowHeadFromMarker(marker, { end, before: side === 'marker-end' ? before : along });
  }

  #paintOf(element: ParsedSvgElement, part: Part): SvgAttributes {
    const own = styleOf(element, ['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity']);
    if (part === 'words') return { fill: this.#colours.ground };
    const { zone, frame, cards } = this.#colours;
    if (part !== 'box') return { fill: cards.host.fill, stroke: cards.host.edge, ...own };
    // The text gives frames light colours, because it does not know the site. Here the theme is known.
    if (own['stroke'] === 'none') return { fill: 'none', stroke: 'none' };
    return { fill: zone, stroke: frame, ...(own['fill'] !== pictureColours.light.zone && own) };
  }
}

function elementsIn(element: ParsedSvgElement): ParsedSvgElement[] {
  return element.children.filter((child) => typeof child !== 'string');
}

/**
 * Mermaid draws some shapes twice, first filled and then as an outline. Returns the first with the
 * paint of both.
 */
function mergeFillAndOutline(children: readonly ParsedSvgElement[]): ParsedSvgElement | undefined {
  const [filled, outline, ...others] = children;
  if (filled?.name !== 'path' || outline?.name !== 'path' || others.length > 0) return undefined;
  if (filled.attributes['stroke'] !== 'none' || outline.attributes['fill'] !== 'none') {
    return undefined;
  }
  const { d = '', style = '' } = filled.attributes;
  return { name: 'path', attributes: { d, style }, children: [] };
}

function translateOffsetOf({ attributes }: ParsedSvgElement): {
  readonly x: number;
  readonly y: number;
} {
  const found = /translate\(\s*([^\s,)]+)[\s,]*([^\s,)]*)/.exec(attributes['transform'] ?? '');
  return { x: Number(found?.[1] ?? 0) || 0, y: Number(found?.[2] ?? 0) || 0 };
}

function translateBy(x: number, y: number): string | undefined {
  const [dx, dy] = [roundToTenth(x), roundToTenth(y)];
  return dx === 0 && dy === 0 ? undefined : `translate(${dx} ${dy})`;
}

/**
 * Reads the `wanted` properties from an element's `style` attribute. If one is repeated, the last
 * value wins.
 */
function styleOf(
  { attributes }: ParsedSvgElement,
  wanted: readonly string[],
): Record<string, string> {
  const found: Record<string, string> = {};
  for (const each of (attributes['style'] ?? '').split(';')) {
    const [name = '', value = ''] = each.replace('!important', '').split(':');
    const plain = value.trim();
    if (wanted.includes(name.trim()) && /^[\w#.,% -]+$/.test(plain)) found[name.trim()] = plain;
  }
  return found;
}

/** The `font-weight` and `font-style` of a line, set only if all its words are bold or italic. */
function fontAttributes(row: ParsedSvgElement): SvgAttributes {
  const words = elementsIn(row);
  const ifAllHave = (name: string, value: string): string | undefined =>
    words.length > 0 && words.every(({ attributes }) => attributes[name] === value)
      ? value
      : undefined;
  return {
    'font-weight': ifAllHave('font-weight', 'bold'),
    'font-style': ifAllHave('font-style', 'italic'),
  };
}

function toPixels(length = '0'): number {
  const value = Number.parseFloat(length) || 0;
  return length.endsWith('em') ? value * fontSize : value;
}

function roundedPath(d: string): string {
  return d.replace(/-?(?:(?<!\d)\d+)?\.\d+(?:e-?\d+)?/g, (number) =>
    String(roundToTenth(Number(number))),
  );
}
