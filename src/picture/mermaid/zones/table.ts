import { blankLine } from '../../../format/mermaid-label.ts';
import type { MermaidVertex, MermaidSubgraph } from '../../../format/print-mermaid.ts';
import { labelWidthOf, widestRow } from '../rows.ts';

export type FrameContent = MermaidVertex | MermaidSubgraph;

type ShapeRow = readonly (readonly FrameContent[])[];

type Cell = readonly MermaidVertex[];
/** One cell for each column. The first column is the request path. */
export type CellRow = readonly Cell[];

/** The width in pixels of a table that cannot wrap further. On GitHub, its text still has 10 px. */
const widestTable = 1_300;

/**
 * Breaks the rows until the table fits on a page. Undefined if one shape in each cell is too wide.
 * @param limit `page` does not accept a table that is a little wider
 */
export function wrappedToFit(
  rows: readonly CellRow[],
  limit?: 'page',
): readonly CellRow[] | undefined {
  for (const most of [3, 2, 1]) {
    const table = rows.flatMap((row) => wrappedRow(row, most));
    if (tableWidthOf(table) <= (most === 1 && !limit ? widestTable : widestRow)) return table;
  }
  return undefined;
}

/** Breaks a row of cells into rows with at most `most` items in each cell. */
export function wrappedRow<Item>(row: readonly (readonly Item[])[], most: number): Item[][][] {
  const longest = Math.max(...row.map((cell) => cell.length));
  const length = Math.ceil(longest / most);
  // Four shapes become two and two, which is narrower than three and one.
  const size = Math.ceil(longest / length);
  return Array.from({ length }, (_, n) => row.map((cell) => cell.slice(n * size, (n + 1) * size)));
}

function tableWidthOf(rows: readonly CellRow[]): number {
  const widthOf = (cell: Cell = []) =>
    cell.reduce((sum, { label = '' }) => sum + labelWidthOf(label) + 20, 55);
  return (rows[0] ?? []).reduce(
    (sum, _, at) => sum + Math.max(...rows.map((row) => widthOf(row[at]))),
    0,
  );
}

/**
 * The cells of column `at`, with a `gap` in each empty one, and labels padded to the height of their
 * row. Mermaid lays out each box alone, so rows are level only if each box fills them alike.
 * @param hasOneStep whether the path has only one shape. Mermaid centres the boxes, so that shape is
 * level with its row even if it is taller
 */
export function filledColumn(
  rows: readonly ShapeRow[],
  at: number,
  gap: () => MermaidVertex,
  hasOneStep = false,
): FrameContent[][] {
  return rows.map((row) => {
    const length = lineCountOf(row.slice(hasOneStep && at > 0 ? 1 : 0));
    const padded = (each: FrameContent) =>
      Array.from({ length }, (_, n) => linesOf(each)[n] || blankLine);
    return (row[at]?.length ? row[at] : [gap()]).map((each) =>
      each.kind === 'vertex' ? { ...each, label: padded(each).join('\n') } : each,
    );
  });
}

const linesOf = (shape: FrameContent) =>
  (shape.kind === 'vertex' ? (shape.label ?? '') : '').split('\n');

/** The number of lines in the tallest shape of `cells`. */
export function lineCountOf(cells: ShapeRow): number {
  return Math.max(...cells.flat().map((each) => linesOf(each).length));
}
