import { xmlContent, xmlText } from './xml.ts';

export type SvgAttributes = Readonly<Record<string, string | number | undefined>>;

/** An SVG element as data, which can be printed as markup or rendered by React. */
export interface SvgElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly (SvgElement | string)[];
}

/** Creates an element, omitting undefined attributes and rounding numbers to a tenth. */
export function svgElement(
  name: string,
  attributes: SvgAttributes,
  ...children: readonly (SvgElement | string)[]
): SvgElement {
  const defined = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined
      ? []
      : [[key, typeof value === 'number' ? roundToTenth(value) : value] as const],
  );
  return { name, attributes: Object.fromEntries(defined), children };
}

export function roundToTenth(value: number): number {
  // `|| 0` turns -0 into 0, because they differ in deep comparisons.
  return Math.round(value * 10) / 10 || 0;
}

/**
 * Prints an element tree with one element per line, so that files can be diffed and merged. Values
 * and texts are escaped, but element and attribute names are not.
 */
export function svgMarkup(element: SvgElement): string {
  const lines: string[] = [];
  appendMarkup(element, lines);
  return `${lines.join('\n')}\n`;
}

/**
 * Prints one element on one line. Quotation marks in `text` are escaped too, so that a search for
 * attributes in the line never matches the text.
 */
export function singleLineSvgTag(name: string, attributes: SvgAttributes, text = ''): string {
  const start = unclosedTag(svgElement(name, attributes));
  const content = xmlText(text);
  return content === '' ? `${start}/>` : `${start}>${content}</${name}>`;
}

/** The start tag without its end, such as `<rect x="1"`. */
function unclosedTag({ name, attributes }: SvgElement): string {
  const pairs = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${xmlText(`${value}`)}"`,
  );
  return `<${name}${pairs.join('')}`;
}

function appendMarkup(element: SvgElement, lines: string[]): void {
  const { name, children } = element;
  const start = unclosedTag(element);
  if (children.length === 0) {
    lines.push(`${start}/>`);
    return;
  }
  const texts = children.filter((child) => typeof child === 'string');
  if (texts.length === children.length) {
    lines.push(`${start}>${texts.map(xmlContent).join('\n')}</${name}>`);
    return;
  }
  lines.push(`${start}>`);
  for (const child of children) {
    if (typeof child === 'string') lines.push(xmlContent(child));
    else appendMarkup(child, lines);
  }
  lines.push(`</${name}>`);
}

/** Writes “é” as `&#233;`. Some sites encode an SVG file as Latin-1, and fail on other characters. */
export function escapeNonAscii(markup: string): string {
  return markup.replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`);
}
