import { componentKinds } from '../../design/model/schema/components.ts';
import type { ComponentKind } from '../../design/model/topology.ts';
import { drawioDigest, legendStyle } from '../../format/drawio.ts';
import { drawioPages, type Cell } from './drawio-pages.ts';

/** Quorate numbers its cells. draw.io gives new ones random ids. */
const isNumbered = ({ id }: Cell): boolean => /^\d+$/.test(id);

/** Older files have no style on the layer of the legend. */
const legendNames = new Set(['Title and legend', '标题和图例']);

/** Removes the title and the legend that Quorate wrote, whose words would be read as hosts. */
export function withoutLegend(cells: readonly Cell[]): readonly Cell[] {
  const layers = new Set(
    cells.flatMap(({ id, kind, style, value }) =>
      kind === 'layer' && (style.includes(legendStyle) || legendNames.has(value)) ? [id] : [],
    ),
  );
  return cells.filter((cell) => !layers.has(cell.parent) || !isNumbered(cell));
}

/** Whether somebody has changed labels, shapes or lines since Quorate wrote the drawing. */
export function wasEdited(xml: string): boolean {
  return (drawioPages(xml) ?? []).some((page) => {
    const cells = withoutLegend(page.cells).filter(({ kind }) => kind !== 'layer');
    const digest = page.cells.find((cell) => cell.digest !== undefined)?.digest;
    if (digest !== undefined) return digest !== drawioDigest(cells.map(meaningOf));
    // In an older file, only new cells show.
    return !cells.every(isNumbered);
  });
}

function meaningOf({ id, kind, value, parent, source, target }: Cell) {
  const ends = [source, target].map((end) => (typeof end === 'string' ? end : ''));
  return { id, value, tiedTo: kind === 'line' ? ends : [parent] };
}

/** Quorate shows the role of a shape by its colour, and names it in the style. */
export function roleInStyle(style: string): ComponentKind | undefined {
  return componentKinds.find((kind) => style.includes(`;shows=${kind};`));
}

/** Whether a shape only says that the design has no endpoint. */
export const isGap = ({ style }: Cell): boolean => style.includes(';shows=gap;');
