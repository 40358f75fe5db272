import type { SvgElement } from '../../format/svg-element.ts';
import { widthOf } from '../../design/layout/text-size.ts';

/** Left, top, right and bottom. */
export type Area = readonly [x1: number, y1: number, x2: number, y2: number];

/** The bounding boxes of a picture's shapes. A line's box has zero width or height. */
export interface PictureShapes {
  readonly lines: readonly Area[];
  readonly cards: readonly Area[];
  readonly texts: readonly { readonly text: string; readonly area: Area; readonly layer: string }[];
}

export function pictureBoundingBoxes(picture: SvgElement): PictureShapes {
  const layers = new Map(
    descendantsOf(picture).flatMap((element) =>
      element.name === 'g' && 'class' in element.attributes
        ? [[String(element.attributes['class']), descendantsOf(element)] as const]
        : [],
    ),
  );
  return {
    lines: (layers.get('links') ?? []).flatMap(pathSegments),
    cards: (layers.get('cards') ?? []).flatMap((each) =>
      each.name === 'rect' ? [rectBounds(each)] : [],
    ),
    texts: [...layers].flatMap(([layer, elements]) =>
      elements.flatMap((element) =>
        element.name === 'text'
          ? [{ text: String(element.children[0]), area: textBounds(element), layer }]
          : [],
      ),
    ),
  };
}

function descendantsOf(element: SvgElement): readonly SvgElement[] {
  return element.children.flatMap((child) =>
    typeof child === 'string' ? [] : [child, ...descendantsOf(child)],
  );
}

const numericAttribute = ({ attributes }: SvgElement, name: string): number =>
  Number(attributes[name] ?? 0);

function rectBounds(rect: SvgElement): Area {
  const [x, y] = [numericAttribute(rect, 'x'), numericAttribute(rect, 'y')];
  return [x, y, x + numericAttribute(rect, 'width'), y + numericAttribute(rect, 'height')];
}

function textBounds(text: SvgElement): Area {
  const size = numericAttribute(text, 'font-size') || 12;
  const bold = text.attributes['font-weight'] === 'bold';
  const width = widthOf(String(text.children[0]), { size, bold });
  const share = { middle: 0.5, end: 1 }[String(text.attributes['text-anchor'])] ?? 0;
  const [x, y] = [numericAttribute(text, 'x') - width * share, numericAttribute(text, 'y')];
  return [x, y - 0.72 * size, x + width, y];
}

/** The straight lines of a path, without arrow heads. */
function pathSegments({ name, attributes }: SvgElement): Area[] {
  const d = String(attributes['d'] ?? '');
  if (name !== 'path' || d.includes('l')) return [];
  const lines: Area[] = [];
  let [x, y] = [0, 0];
  for (const [, command = '', numbers = ''] of d.matchAll(/([MHV])([\d. -]+)/g)) {
    const [first = 0, second = 0] = numbers.trim().split(' ').map(Number);
    const to: [number, number] =
      command === 'M' ? [first, second] : command === 'H' ? [first, y] : [x, first];
    if (command !== 'M') {
      lines.push([Math.min(x, to[0]), Math.min(y, to[1]), Math.max(x, to[0]), Math.max(y, to[1])]);
    }
    [x, y] = to;
  }
  return lines;
}

/** Whether two areas overlap by more than `slack` pixels in both directions. */
export function areasOverlap(a: Area, b: Area, slack = 1): boolean {
  return overlapX(a, b) > slack && overlapY(a, b) > slack;
}

/** Whether a line runs through an area, more than two pixels inside its edge. */
export function lineCrossesArea([x1, y1, x2, y2]: Area, area: Area): boolean {
  return areasOverlap([x1 - 1, y1 - 1, x2 + 1, y2 + 1], area, 1.9);
}

/** Whether two parallel lines run side by side with less than three pixels between them. */
export function linesCoincide(a: Area, b: Area): boolean {
  const level = a[1] === a[3];
  if (level !== (b[1] === b[3])) return false;
  const [along, aside] = level ? [overlapX(a, b), a[1] - b[1]] : [overlapY(a, b), a[0] - b[0]];
  return along > 1 && Math.abs(aside) < 3;
}

const overlapX = (a: Area, b: Area): number => Math.min(a[2], b[2]) - Math.max(a[0], b[0]);
const overlapY = (a: Area, b: Area): number => Math.min(a[3], b[3]) - Math.max(a[1], b[1]);
