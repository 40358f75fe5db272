import { base64 } from '@scure/base';
import { strFromU8 } from 'fflate';
import { Parser } from 'saxen';
import type { Position } from '../../design/layout/rect.ts';
import { inflateUpTo } from '../../design/persistence/inflate-up-to.ts';

/** A shape or line of draw.io. Its position is relative to its parent. */
export interface Cell extends Position {
  readonly id: string;
  readonly parent: string;
  readonly kind: 'shape' | 'line' | 'layer';
  /** The label, which can be HTML. */
  readonly value: string;
  /** Such as `rounded=1;shape=cylinder3`. */
  readonly style: string;
  readonly isHidden: boolean;
  /** On the root of a page that Quorate wrote: the digest of its cells at that time. */
  readonly digest?: string | undefined;
  readonly width: number;
  readonly height: number;
  /** For each end of a line: the id of its shape, or its position if it is not attached. */
  readonly source?: string | Position | undefined;
  readonly target?: string | Position | undefined;
}

export interface DrawioPage {
  readonly name: string;
  readonly cells: readonly Cell[];
}

type Draft = { -readonly [Key in keyof Cell]: Cell[Key] };
type Attributes = Readonly<Record<string, string>>;

const mostBytes = 20_000_000;

/** Returns the pages of a draw.io file, also of one in an SVG picture. Undefined if it is damaged. */
export function drawioPages(xml: string, room = { bytes: mostBytes }): DrawioPage[] | undefined {
  const pages: { name: string; cells: Draft[]; packed: string }[] = [];
  const open: string[] = [];
  let wrapper: Attributes = {};
  let inPicture: string | undefined;
  let isDamaged = false;
  new Parser()
    .on('error', () => void (isDamaged = true))
    .on('closeTag', () => void open.pop())
    .on('text', (text) => {
      const page = pages.at(-1);
      if (open.at(-1) === 'diagram' && page !== undefined) page.packed += text.trim();
    })
    .on('openTag', (tag, given, decode) => {
      const around = open.at(-1) ?? '';
      open.push(tag);
      const attributes = Object.fromEntries(
        Object.entries(given()).map(([name, value]) => [name, decode(value)]),
      );
      const cell = pages.at(-1)?.cells.at(-1);
      if (tag === 'svg') inPicture ??= attributes['content'];
      else if (tag === 'diagram' || (tag === 'mxGraphModel' && around !== 'diagram')) {
        pages.push({ name: attributes['name'] ?? '', cells: [], packed: '' });
      } else if (isCellWrapperTag(tag)) wrapper = attributes;
      else if (tag === 'mxCell') {
        pages.at(-1)?.cells.push(cellOf(attributes, isCellWrapperTag(around) ? wrapper : {}));
      } else if (cell !== undefined) applyGeometry(cell, tag, attributes);
    })
    .parse(xml);
  if (inPicture !== undefined) return drawioPages(inPicture, room);
  const read = pages.map(({ name, cells, packed }) => {
    if (packed === '') return { name, cells };
    const text = decompressPage(packed, room);
    const [inner] = (text?.startsWith('<mxGraphModel') === true && drawioPages(text, room)) || [];
    return inner && { name, cells: inner.cells };
  });
  return isDamaged || !read.every((page) => page !== undefined) ? undefined : read;
}

/**
 * Whether `tag` wraps a cell. A cell with custom data or a link has its ID and label on that
 * wrapper.
 */
function isCellWrapperTag(tag: string): boolean {
  return tag === 'object' || tag === 'UserObject';
}

function cellOf(own: Attributes, wrapper: Attributes): Draft {
  // `%name%` in a label shows the data of that name.
  const label = wrapper['label']?.replace(/%(\w+)%/g, (mark, name: string) =>
    Object.hasOwn(wrapper, name) ? (wrapper[name] ?? '') : mark,
  );
  return {
    id: own['id'] ?? wrapper['id'] ?? '',
    parent: own['parent'] ?? '',
    kind: own['edge'] === '1' ? 'line' : own['vertex'] === '1' ? 'shape' : 'layer',
    value: label ?? own['value'] ?? '',
    style: own['style'] ?? '',
    isHidden: own['visible'] === '0',
    digest: wrapper['cells'],
    x: 0,
    y: 0,
    width: 0,
    height: 0,
    source: own['source'],
    target: own['target'],
  };
}

function applyGeometry(cell: Draft, tag: string, attributes: Attributes): void {
  const numberAttribute = (name: string): number => Number(attributes[name]) || 0;
  const point = { x: numberAttribute('x'), y: numberAttribute('y') };
  if (tag === 'mxGeometry') {
    Object.assign(cell, point, {
      width: numberAttribute('width'),
      height: numberAttribute('height'),
    });
  } else if (attributes['as'] === 'sourcePoint') cell.source ??= point;
  else if (attributes['as'] === 'targetPoint') cell.target ??= point;
}

/**
 * Decodes a compressed draw.io page (Base64, deflate, URL encoding). Undefined if it is invalid or
 * exceeds `room.bytes`.
 */
function decompressPage(packed: string, room: { bytes: number }): string | undefined {
  try {
    const bytes = inflateUpTo(base64.decode(packed.replace(/\s/g, '')), room.bytes);
    if (typeof bytes === 'string') return undefined;
    room.bytes -= bytes.length;
    return decodeURIComponent(strFromU8(bytes));
  } catch {
    return undefined;
  }
}
