import { componentKinds } from '../../design/model/schema/components.ts';
import type { ComponentKind } from '../../design/model/topology.ts';
import { drawioDigest, legendStyle, serviceMark } from '../../format/drawio.ts';
import { drawioPages, type Cell } from './drawio-pages.ts';

/**
 * Whether Quorate wrote the cell. Its IDs are numbers, while draw.io gives new cells random IDs.
 */
const hasNumericId = ({ id }: Cell): boolean => /^\d+$/.test(id);

/** Names of the legend layer, to recognise it in older exports that lack `legendStyle`. */
const legendNames = new Set(['Title and legend', '标题和图例']);

/** Removes the title and the legend that Quorate wrote, whose words would be read as hosts. */
export function withoutLegend(cells: readonly Cell[]): readonly Cell[] {
  const layers = new Set(
    cells.flatMap(({ id, kind, style, value }) =>
      kind === 'layer' && (style.includes(legendStyle) || legendNames.has(value)) ? [id] : [],
    ),
  );
  return cells.filter((cell) => !layers.has(cell.parent) || !hasNumericId(cell));
}

const serviceLine = new RegExp(`<span ${serviceMark}[^<>]*>(?:[^<]|<(?!/?span))*</span>`, 'g');

/** Removes a label's lines about services, because `Ingress` or `DNS` would be read as a role. */
export const withoutServiceLines = (cell: Cell): Cell => ({
  ...cell,
  value: cell.value.replaceAll(serviceLine, ''),
});

export const hasServiceLines = ({ value }: Cell): boolean => value.includes(serviceMark);

/** Whether somebody has changed labels, shapes or lines since Quorate wrote the drawing. */
export function wasEdited(xml: string): boolean {
  return (drawioPages(xml) ?? []).some(
    // Older exports have no digest, so only added cells can be detected.
    ({ cells }) => !(matchesOwnDigest(cells) ?? drawnCellsOf(cells).every(hasNumericId)),
  );
}

const drawnCellsOf = (cells: readonly Cell[]) =>
  withoutLegend(cells).filter(({ kind }) => kind !== 'layer');

/** Whether the cells of a page are still as Quorate wrote them. Undefined without a digest. */
export function matchesOwnDigest(cells: readonly Cell[]): boolean | undefined {
  const digest = cells.find((cell) => cell.digest !== undefined)?.digest;
  return digest === undefined
    ? undefined
    : digest === drawioDigest(drawnCellsOf(cells).map(digestFieldsOf));
}

function digestFieldsOf({ id, kind, value, parent, source, target }: Cell) {
  const ends = [source, target].map((end) => (typeof end === 'string' ? end : ''));
  return { id, value, tiedTo: kind === 'line' ? ends : [parent] };
}

/** Returns the role that Quorate's export stores in a shape's style as `shows=ROLE`. */
export function roleInStyle(style: string): ComponentKind | undefined {
  return componentKinds.find((kind) => style.includes(`;shows=${kind};`));
}

/** Whether the cell is Quorate's placeholder for a missing API endpoint. */
export const isMissingEndpointCell = ({ style }: Cell): boolean => style.includes(';shows=gap;');
