/** An element in the result of `parseSvg`. */
export interface ParsedSvgElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** Elements and texts in order. */
  readonly children: readonly (ParsedSvgElement | string)[];
}

const named: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
  nbsp: '\u00a0',
};

/**
 * Reads the SVG that a DOM or a printer has written: tags are closed and attributes are quoted.
 * Undefined for anything else. Names keep their case.
 */
export function parseSvg(markup: string): ParsedSvgElement | undefined {
  interface Open {
    readonly name: string;
    readonly attributes: Record<string, string>;
    readonly children: (ParsedSvgElement | string)[];
  }
  const root: Open = { name: '', attributes: {}, children: [] };
  const open: Open[] = [root];
  const pieces =
    /<!--.*?-->|<[?!][^>]*>|<\/([\w:-]+)\s*>|<([\w:-]+)((?:\s+[\w:.-]+="[^"]*")*)\s*(\/?)>|([^<]+)/gsy;
  let end = 0;
  for (let found = pieces.exec(markup); found !== null; found = pieces.exec(markup)) {
    end = pieces.lastIndex;
    const [, closed, name, attributes = '', empty, text] = found;
    const inside = open.at(-1) ?? root;
    if (text !== undefined) inside.children.push(decodeEntities(text));
    else if (closed !== undefined) {
      if (open.length === 1 || inside.name !== closed) return undefined;
      open.pop();
    } else if (name !== undefined) {
      const element: Open = { name, attributes: {}, children: [] };
      for (const [, key = '', value = ''] of attributes.matchAll(
        /(?<![\w:.-])([\w:.-]+)="([^"]*)"/g,
      )) {
        element.attributes[key] = decodeEntities(value);
      }
      inside.children.push(element);
      if (empty === '') open.push(element);
    }
  }
  const svg = root.children.find((child) => typeof child !== 'string');
  return end === markup.length && open.length === 1 && svg?.name === 'svg' ? svg : undefined;
}

/** All text in an element. */
export function svgTextOf(element: ParsedSvgElement): string {
  return element.children
    .map((child) => (typeof child === 'string' ? child : svgTextOf(child)))
    .join('');
}

function decodeEntities(text: string): string {
  return text.replace(/&(?:#x([\da-f]{1,6})|#(\d{1,7})|(\w+));/gi, (all, hex, decimal, name) => {
    const code = hex === undefined ? Number(decimal) : Number.parseInt(String(hex), 16);
    if (name !== undefined) return named[String(name)] ?? all;
    return code <= 0x10_ff_ff ? String.fromCodePoint(code) : all;
  });
}
