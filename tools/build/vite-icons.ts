/** Draws the icons of Lucide with `src/page/platform/react/drawn-icon.ts`, which is smaller and faster. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';

const DRAWN = path.resolve(import.meta.dirname, '../../src/page/platform/react/drawn-icon.ts');
const ICON = /\/lucide-react\/dist\/esm\/icons\/(?!index)[\w-]+\.mjs$/;

const NUMBER = String.raw`(-?(?:\d+\.?\d*|\.\d+))`;
const START = new RegExp(`^m\\s*${NUMBER}[\\s,]*${NUMBER}[\\s,]*(?=([-.\\d])?)`);

type Attributes = Readonly<Record<string, string>>;

const number = (text: string | undefined) => Number(text ?? 0);

function rectangle({
  x,
  y,
  width,
  height,
  rx,
}: Record<'x' | 'y' | 'width' | 'height' | 'rx', number>) {
  const [across, down] = [width - 2 * rx, height - 2 * rx];
  const corner = (dx: number, dy: number) => (rx === 0 ? '' : `a${rx} ${rx} 0 0 1 ${dx} ${dy}`);
  return (
    `M${x + rx} ${y}h${across}${corner(rx, rx)}v${down}${corner(-rx, rx)}` +
    `h${-across}${corner(-rx, -rx)}v${-down}${corner(rx, -rx)}z`
  );
}

/** A shape as a path that can follow another one. */
export function strokesOf(tag: string, attributes: Attributes) {
  const { d = '', points = '' } = attributes;
  const [x, y] = [number(attributes['x']), number(attributes['y'])];
  const [cx, cy] = [number(attributes['cx']), number(attributes['cy'])];
  const rx = number(attributes['rx'] ?? attributes['ry'] ?? attributes['r']);
  const ry = number(attributes['ry'] ?? attributes['rx'] ?? attributes['r']);
  switch (tag) {
    case 'path':
      // A small `m` at the start is absolute only in the first path, and lines can follow it.
      return d.replace(START, (_, left, top, more) => `M${left} ${top}${more ? 'l' : ''}`);
    case 'circle':
    case 'ellipse':
      return `M${cx - rx} ${cy}a${rx} ${ry} 0 1 0 ${2 * rx} 0a${rx} ${ry} 0 1 0 ${-2 * rx} 0z`;
    case 'line':
      return `M${attributes['x1']} ${attributes['y1']}L${attributes['x2']} ${attributes['y2']}`;
    case 'polyline':
      return `M${points}`;
    case 'polygon':
      return `M${points}z`;
    case 'rect':
      return rectangle({
        x,
        y,
        width: number(attributes['width']),
        height: number(attributes['height']),
        rx,
      });
    default:
      throw new Error(`no strokes for <${tag}>`);
  }
}

export function drawnIcons(): Plugin {
  return {
    name: 'drawn-icons',
    apply: 'build',
    enforce: 'pre',
    async load(id) {
      if (!ICON.test(id)) return null;
      const { __iconData: icon } = await import(pathToFileURL(id).href);
      const shapes: readonly [string, Attributes][] = icon?.node ?? [];
      // Old names lead to another module. A few icons have filled dots.
      if (shapes.length === 0 || shapes.some(([, { fill }]) => fill !== undefined)) return null;
      const strokes = shapes.map(([tag, attributes]) => strokesOf(tag, attributes)).join('');
      return (
        `import { drawnIcon } from ${JSON.stringify(DRAWN)};\n` +
        `export default /* @__PURE__ */ drawnIcon(${JSON.stringify(strokes)});`
      );
    },
  };
}
