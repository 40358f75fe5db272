import { roundToTenth, singleLineSvgTag, type SvgAttributes } from '../../format/svg-element.ts';
import { parseSvg, svgTextOf, type ParsedSvgElement } from '../../format/svg-tree.ts';
import { pictureColours } from '../drawn/colours.ts';
import { pictureFonts } from '../drawn/draw-picture.ts';
import { grounds, type PaintTheme } from './grounds.ts';

/** The font size of Mermaid's themes, in pixels. */
const fontSize = 16;

/** The classes of Mermaid's groups that decide the colours of the elements inside. */
const parts = ['node', 'cluster', 'edge', 'edgeLabel'] as const;

interface Context {
  readonly theme: PaintTheme;
  readonly part: (typeof parts)[number] | undefined;
  /** The colour of a text that states none. Undefined is the picture's colour for text. */
  readonly textFill: string | undefined;
  /** Whether this is a shape without an outline. It is only text, in the picture's colour. */
  readonly isBare?: boolean;
}

const shapes = new Set(['rect', 'circle', 'ellipse', 'line', 'polygon', 'path']);
const geometry = /^(?:[cr]?[xy][12]?|r|width|height|points|d)$/;

/**
 * Rewrites an SVG from Mermaid so that it looks the same in every program. Shapes have their own
 * colours instead of CSS variables, each line of text is one element, and there are no ids or
 * links. Each element is on its own line, so that two versions can be compared and merged.
 */
export function flattenMermaidSvg(drawn: string, theme: PaintTheme): string {
  const tree = parseSvg(drawn);
  if (tree === undefined) throw new Error('The SVG is not well-formed.');
  const { viewBox = '' } = tree.attributes;
  const [, , width, height] = viewBox.split(' ');
  const head = singleLineSvgTag('svg', {
    xmlns: 'http://www.w3.org/2000/svg',
    width,
    height,
    viewBox,
    'font-family': pictureFonts,
    'font-size': fontSize,
    'text-anchor': 'middle',
    fill: pictureColours[theme].text,
  }).replace(/\/>$/, '>');
  const lines = groupLines(tree, { theme, part: undefined, textFill: undefined });
  return `${[head, ...lines, '</svg>'].join('\n')}\n`;
}

function groupLines(group: ParsedSvgElement, outer: Context): string[] {
  const children = elementsIn(group);
  const classes = (group.attributes['class'] ?? '').split(' ');
  const part = parts.find((name) => classes.includes(name)) ?? outer.part;
  const textFill = part === 'cluster' ? outlineColourOf(children[0]) : undefined;
  const isBare = outer.isBare === true || (part === 'node' && children.some(lacksOutline));
  const context = { ...outer, part, textFill, isBare };
  const lines = children.flatMap((child) => {
    if (child.name === 'g' || child.name === 'a') return groupLines(child, context);
    if (child.name === 'text') return textLines(child, context);
    return shapes.has(child.name) && !isBare ? shapeLines(child, context) : [];
  });
  const transform = transformOf(group);
  if (lines.length === 0 || transform === undefined) return lines;
  return [singleLineSvgTag('g', { transform }).replace(/\/>$/, '>'), ...lines, '</g>'];
}

const lacksOutline = ({ name, attributes }: ParsedSvgElement): boolean =>
  name === 'rect' && attributes['stroke'] === 'none';

/** The colour of a frame that is only an outline. Its title gets the same colour. */
function outlineColourOf(frame: ParsedSvgElement | undefined): string | undefined {
  const { fill, stroke } = frame ? statedStyle(frame, ['fill', 'stroke']) : {};
  return fill === 'none' && stroke !== 'none' ? stroke : undefined;
}

function textLines(text: ParsedSvgElement, { textFill, isBare }: Context): string[] {
  const { fill = textFill, ...style } = statedStyle(text, ['fill', 'opacity', 'font-size']);
  const spans = elementsIn(text);
  // A `<tspan>` without `y` continues its line in another style.
  const rows: ParsedSvgElement[][] = [];
  for (const span of spans.length === 0 ? [text] : spans) {
    if ('y' in span.attributes) rows.push([]);
    rows.at(-1)?.push(span);
  }
  return rows.flatMap((row) => {
    // The export inserts zero-width spaces, so that Mermaid reads no name as an icon or a formula.
    const words = row.map(svgTextOf).join('').replaceAll('\u200b', '').replace(/\s+/g, ' ').trim();
    if (words === '') return [];
    const ifAllHave = (name: string, value: string): string | undefined =>
      row.every((span) => (span.attributes[name] ?? text.attributes[name]) === value)
        ? value
        : undefined;
    const { x = 0, y = 0 } = row[0]?.attributes ?? {};
    const attributes = {
      x: Number(x) || undefined,
      y: Number(y),
      'text-anchor':
        text.attributes['text-anchor'] === 'middle'
          ? undefined
          : (text.attributes['text-anchor'] ?? 'start'),
      fill: isBare || fill === pictureColours.light.text ? undefined : fill,
      ...style,
      'font-weight': ifAllHave('font-weight', 'bold'),
      'font-style': ifAllHave('font-style', 'italic'),
    };
    return [singleLineSvgTag('text', attributes, words)];
  });
}

function shapeLines(shape: ParsedSvgElement, context: Context): string[] {
  const paint = paintOf(shape, context);
  if (paint['fill'] === 'none' && paint['stroke'] === 'none') return [];
  const outline = Object.entries(shape.attributes)
    .filter(([name]) => geometry.test(name))
    .map(([name, value]) => [name, withRoundedNumbers(value).replace(/px$/, '')] as const);
  const transform = transformOf(shape);
  return [singleLineSvgTag(shape.name, { ...Object.fromEntries(outline), transform, ...paint })];
}

function paintOf(shape: ParsedSvgElement, { part, theme }: Context): SvgAttributes {
  const own = statedStyle(shape, ['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'opacity']);
  const { ground, zone, frame, line, cards } = pictureColours[theme];
  if (part === 'edgeLabel') return { fill: grounds[theme] };
  // An arrowhead has a fill, and a line has none.
  if (part === 'edge')
    return { fill: 'fill' in shape.attributes ? line : 'none', stroke: line, ...own };
  if (part !== 'cluster') return { fill: cards.host.fill, stroke: cards.host.edge, ...own };
  if (own['stroke'] === 'none') return { fill: 'none', stroke: 'none' };
  // The text gives frames light colours, because it does not know the site. Here the theme is known.
  if (own['fill'] === pictureColours.light.zone) return { fill: zone, stroke: frame };
  return { fill: zone, stroke: frame, ...own, ...(own['fill'] === '#fff' && { fill: ground }) };
}

/**
 * Returns those of the `wanted` attributes that have a plain value, with lengths as bare numbers.
 * The others are CSS variables of Mermaid's theme.
 */
function statedStyle(
  { attributes }: ParsedSvgElement,
  wanted: readonly string[],
): Record<string, string> {
  const stated = Object.entries(attributes)
    .filter(([name, value]) => wanted.includes(name) && /^[\w#.,% -]+$/.test(value))
    .map(([name, value]) => [name, value.replace(/(?<=\d)px/g, '')] as const);
  return Object.fromEntries(stated);
}

function transformOf({ attributes: { transform } }: ParsedSvgElement): string | undefined {
  return transform && withRoundedNumbers(transform).replaceAll(',', ' ');
}

function elementsIn(element: ParsedSvgElement): ParsedSvgElement[] {
  return element.children.filter((child) => typeof child !== 'string');
}

function withRoundedNumbers(text: string): string {
  return text.replace(/-?(?<!\d)\d+\.\d+/g, (number) => String(roundToTenth(Number(number))));
}
