import { decodeXML } from 'entities/decode';
import { Parser } from 'saxen';

/** An element in the result of `parseSvg`. */
export interface ParsedSvgElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** Elements and texts in order. */
  readonly children: readonly (ParsedSvgElement | string)[];
}

/**
 * Reads the SVG that a DOM or a printer has written. Undefined if it is not well-formed. Names keep
 * their case.
 */
export function parseSvg(markup: string): ParsedSvgElement | undefined {
  const top: (ParsedSvgElement | string)[] = [];
  const open = [top];
  const parser = new Parser()
    .on('openTag', (name, attributesOf) => {
      const entries = Object.entries(attributesOf()).map(
        ([key, value]) => [key, decode(value)] as const,
      );
      const children: typeof top = [];
      open.at(-1)?.push({ name, attributes: Object.fromEntries(entries), children });
      open.push(children);
    })
    .on('warn', (error) => {
      throw error;
    })
    .on('closeTag', () => open.pop())
    .on('text', (text) => open.at(-1)?.push(decode(text)));
  try {
    parser.parse(markup);
  } catch {
    return undefined;
  }
  const svg = top.find((child) => typeof child !== 'string');
  return open.length === 1 && svg?.name === 'svg' ? svg : undefined;
}

/** A DOM writes `&nbsp;` also in SVG, although XML lacks that name. */
const decode = (text: string): string => decodeXML(text.replaceAll('&nbsp;', '\u00a0'));

/** All text in an element. */
export function svgTextOf(element: ParsedSvgElement): string {
  return element.children
    .map((child) => (typeof child === 'string' ? child : svgTextOf(child)))
    .join('');
}
