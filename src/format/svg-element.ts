import { xmlContent, xmlText } from './xml.ts';

/** An SVG element as data, for markup as well as for React. Texts are its only other children. */
export interface SvgElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly (SvgElement | string)[];
}

/** Attributes that are undefined are left out. Numbers are rounded to a tenth. */
export function svgElement(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  ...children: readonly (SvgElement | string)[]
): SvgElement {
  const told = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined
      ? []
      : [[key, typeof value === 'number' ? roundToTenth(value) : value] as const],
  );
  return { name, attributes: Object.fromEntries(told), children };
}

export function roundToTenth(value: number): number {
  // Without a negative zero, which would be a difference.
  return Math.round(value * 10) / 10 || 0;
}

/**
 * The markup of an element, with each element on its own line, so that files can be compared and
 * merged. Names are the program's own. Values and texts may be anybody's.
 */
export function svgMarkup(element: SvgElement): string {
  const lines: string[] = [];
  write(element, lines);
  return `${lines.join('\n')}\n`;
}

function write({ name, attributes, children }: SvgElement, lines: string[]): void {
  const told = Object.entries(attributes).map(([key, value]) => ` ${key}="${xmlText(`${value}`)}"`);
  const start = `<${name}${told.join('')}`;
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
    else write(child, lines);
  }
  lines.push(`</${name}>`);
}

/** Writes “é” as `&#233;`. Some sites encode an SVG file as Latin-1, and fail on other characters. */
export function inAsciiMarkup(markup: string): string {
  return markup.replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`);
}
