import type { Position } from '../../design/layout/rect.ts';
import {
  flowchartLimits,
  type Flowchart,
  type FlowchartEdge,
  type FlowchartVertex,
} from '../flowchart.ts';
import { plainLabel } from '../mermaid/parse/from-mermaid-model.ts';
import type { Cell } from './drawio-pages.ts';
import { roleInStyle } from './own-drawing.ts';

/** A shape at its place on the page. */
interface Shape extends Position {
  readonly id: string;
  readonly style: string;
  readonly width: number;
  readonly height: number;
  label: string;
}

/**
 * The maximum distance in pixels between an unlabelled shape and a text that counts as its caption.
 */
const captionGap = 30;
/** The maximum distance in pixels at which a loose line end attaches to a shape. */
const lineGap = 12;
/**
 * The nesting limit for raw cells. It exceeds the flowchart's, because groups and unlabelled boxes
 * add levels.
 */
const mostAround = 3 * flowchartLimits.depth;

/**
 * Converts a draw.io page to a flowchart by its geometry. People draw a box behind shapes instead
 * of a container, put a text next to an icon instead of a label, and end lines near a shape.
 * Undefined if boxes are nested too deeply.
 */
export function drawioFlowchart(cells: readonly Cell[]): Flowchart | undefined {
  const byId = new Map(cells.map((cell) => [cell.id, cell]));
  if (cells.some((cell) => parentsOf(cell, byId).length > mostAround)) return undefined;
  const visible = cells.filter((cell) => ![cell, ...parentsOf(cell, byId)].some(isHidden));
  const toPagePosition = (cell: Cell, { x, y }: Position): Position =>
    parentsOf(cell, byId).reduce((at, each) => ({ x: at.x + each.x, y: at.y + each.y }), { x, y });
  const all = visible
    .filter(({ kind, parent }) => kind === 'shape' && byId.get(parent)?.kind !== 'line')
    .map((cell): Shape => ({ ...cell, ...toPagePosition(cell, cell), label: labelOf(cell) }));
  const drawn = all.filter(({ style }) => !/^group\b/.test(style));
  const smallest = drawn.toSorted((a, b) => areaOf(a) - areaOf(b));
  const isNestedTooDeep = (shape: Shape) =>
    drawn.filter((box) => enclosesShape(box, shape)).length > mostAround;
  if (smallest.some(isNestedTooDeep)) return undefined;
  const owners = attachCaptions(drawn);
  for (const shape of drawn) shape.label ||= iconName(shape.style);
  const shapes = drawn.filter(
    (shape) =>
      !owners.has(shape) &&
      (shape.label !== '' || drawn.some((each) => enclosesShape(shape, each))),
  );
  const boxOf = new Map(
    shapes.map((each) => [each, smallestOf(shapes.filter((box) => enclosesShape(box, each)))]),
  );
  const boxes = new Set(boxOf.values());
  const shapeAtLineEnd = (line: Cell, end: Cell['source']): string | undefined => {
    if (typeof end !== 'string') {
      const at = end && { ...toPagePosition(line, end), width: 0, height: 0 };
      return smallestOf(
        shapes.filter((shape) => at !== undefined && gapBetween(shape, at) <= lineGap),
      )?.id;
    }
    const shape = all.find(({ id }) => id === end);
    if (shape === undefined || shapes.includes(shape)) return shape?.id;
    // A line to a group attaches to its largest shape, and a line to an unnamed icon to the
    // enclosing box.
    const inside = shapes.filter(
      (each) => gapBetween(shape, each) === 0 && areaOf(each) <= areaOf(shape),
    );
    const around = smallestOf(shapes.filter((box) => enclosesShape(box, shape)));
    return (owners.get(shape) ?? inside.toSorted((a, b) => areaOf(b) - areaOf(a))[0] ?? around)?.id;
  };
  return {
    direction: 'TB',
    vertices: shapes
      .filter((shape) => !boxes.has(shape))
      .map(({ id, label, style }) => {
        const role = roleInStyle(style);
        return { id, label, shape: vertexShapeOf(style), classes: [], ...(role && { role }) };
      }),
    subgraphs: shapes
      .filter((shape) => boxes.has(shape))
      .map((box) => {
        const members = shapes.filter((each) => boxOf.get(each) === box).map(({ id }) => id);
        const parent = boxOf.get(box)?.id;
        return { id: box.id, title: box.label, members, ...(parent !== undefined && { parent }) };
      }),
    edges: visible.flatMap((line) => {
      if (line.kind !== 'line') return [];
      const labels = [line, ...visible.filter(({ parent }) => parent === line.id)].map(labelOf);
      return edgeOf(
        line,
        shapeAtLineEnd(line, line.source),
        shapeAtLineEnd(line, line.target),
        labels,
      );
    }),
  };
}

const isHidden = (cell: Cell): boolean => cell.isHidden;

function parentsOf(cell: Cell, byId: ReadonlyMap<string, Cell>): Cell[] {
  const found = new Set<Cell>();
  for (let at = byId.get(cell.parent); at && !found.has(at); at = byId.get(at.parent)) {
    if (found.add(at).size > mostAround) break;
  }
  return [...found];
}

function labelOf({ value }: Cell): string {
  const lines = value.slice(0, 8_000).replace(/<\/?(?:div|p|li|h\d|tr|br)\b[^<>]*>/gi, '\n');
  return plainLabel(lines.replace(/<[^<>]*>/g, ''))
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter((line) => line !== '')
    .join('\n');
}

/**
 * Appends each free-standing text to the label of the shape that it names. Returns a map from those
 * texts to their shapes.
 */
function attachCaptions(shapes: readonly Shape[]): ReadonlyMap<Shape, Shape> {
  const isText = ({ style }: Shape): boolean => /^text\b/.test(style);
  const others = shapes.filter((shape) => !isText(shape));
  const bare = new Set(others.filter(({ label }) => label === ''));
  const icons = others.filter((shape) => !others.some((each) => enclosesShape(shape, each)));
  const owners = new Map<Shape, Shape>();
  for (const text of shapes.filter(isText).toSorted((a, b) => a.y - b.y)) {
    // A shape that already has a label takes a nearby text only if it is an address.
    const isAddress = /^[\d.:/]{7,}$/.test(text.label);
    const [near] = icons
      .filter((icon) => (isAddress || bare.has(icon)) && gapBetween(icon, text) <= captionGap)
      .toSorted((a, b) => centreDistance(a, text) - centreDistance(b, text));
    const box = smallestOf(others.filter((each) => enclosesShape(each, text)));
    const owner = near ?? (box?.label === '' || isAddress ? box : undefined);
    if (owner === undefined) continue;
    owner.label = `${owner.label}\n${text.label}`.trim();
    owners.set(text, owner);
  }
  return owners;
}

/** The labels for the icons of draw.io's Kubernetes library, by `prIcon`. */
const icons: ReadonlyMap<string, string> = new Map([
  ['master', 'master'],
  ['control_plane', 'control plane'],
  ['etcd', 'etcd'],
  ['api', 'API server'],
  ['c_m', 'controller manager'],
  ['sched', 'scheduler'],
  ['node', 'node'],
  ['kubelet', 'kubelet'],
]);

function iconName(style: string): string {
  return icons.get(/\bprIcon=(\w+)/.exec(style)?.[1] ?? '') ?? '';
}

function vertexShapeOf(style: string): FlowchartVertex['shape'] {
  const lacks = (colour: string): boolean =>
    new RegExp(`\\b${colour}=(?!none)`).test(style)
      ? false
      : /^text\b/.test(style) || style.includes(`${colour}=none`);
  if (lacks('strokeColor') && lacks('fillColor') && !/\bshape=/.test(style)) return 'text';
  if (/cylinder|datastore|database/.test(style)) return 'cylinder';
  return /\brhombus\b|\.decision\b/.test(style) ? 'diamond' : 'rect';
}

function edgeOf(
  { style }: Cell,
  source: string | undefined,
  target: string | undefined,
  labels: readonly string[],
): FlowchartEdge[] {
  if (source === undefined || target === undefined || source === target) return [];
  const forward = !/\bendArrow=none\b/.test(style);
  const back = /\bstartArrow=(?!none\b)\w/.test(style);
  const [from, to] = back && !forward ? [target, source] : [source, target];
  const label = labels.join(' ').trim();
  return [
    {
      from,
      to,
      ...(label !== '' && { label }),
      stroke: /\bdashed=1\b/.test(style) ? 'dotted' : 'normal',
      arrows: back && forward ? 'both' : back || forward ? 'to' : 'none',
    },
  ];
}

type Area = Pick<Shape, 'x' | 'y' | 'width' | 'height'>;

const areaOf = ({ width, height }: Area): number => width * height;

function smallestOf(shapes: readonly Shape[]): Shape | undefined {
  return shapes.toSorted((a, b) => areaOf(a) - areaOf(b))[0];
}

/** The width and height that two shapes share. Negative if they are apart. */
function overlapOf(a: Area, b: Area): readonly [number, number] {
  return [
    Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x),
    Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y),
  ];
}

function gapBetween(a: Area, b: Area): number {
  return Math.max(0, -Math.min(...overlapOf(a, b)));
}

function centreDistance(a: Area, b: Area): number {
  return Math.hypot(a.x - b.x + (a.width - b.width) / 2, a.y - b.y + (a.height - b.height) / 2);
}

/** Whether a box has a smaller shape in it, which may stick out a little. */
function enclosesShape(box: Shape, shape: Shape): boolean {
  if (areaOf(box) <= areaOf(shape) || /^text\b/.test(box.style)) return false;
  if (shape.x > box.x + box.width || shape.y > box.y + box.height) return false;
  const [width, height] = overlapOf(box, shape);
  return width > 0 && width * height > areaOf(shape) * 0.75;
}
