import { groupBy } from '../model/group-by.ts';

/** The horizontal half of a rectangle. */
export interface Span {
  readonly x: number;
  readonly width: number;
}

export interface ColumnFrame {
  readonly id: string;
  /** Empty at the top. */
  readonly parent: string;
  /** Between its border and its contents. */
  readonly padding: number;
  /** Enough for its name. */
  readonly leastWidth: number;
}

export interface PlacedColumns {
  readonly frames: ReadonlyMap<string, Span>;
  /** The room for the cards that are directly in a frame, or with the id '' outside all frames. */
  readonly cells: ReadonlyMap<string, Span>;
  readonly width: number;
}

/**
 * Puts nested frames side by side, from x = 0. The cards that are directly in a frame get a column
 * after the frames in it.
 * @param frames parents first
 * @param cellWidths the width of the widest row of cards, by frame
 */
export function placeFrames(
  frames: readonly ColumnFrame[],
  cellWidths: ReadonlyMap<string, number>,
  gap: number,
): PlacedColumns {
  const children = groupBy(frames, ({ parent }) => parent);
  const widths = new Map<string, number>();
  const contentWidth = (id: string): number => {
    const parts = (children.get(id) ?? []).map((child) => widths.get(child.id) ?? 0);
    const cell = cellWidths.get(id);
    return runWidth(cell === undefined ? parts : [...parts, cell], gap);
  };
  for (const { id, padding, leastWidth } of frames.toReversed()) {
    widths.set(id, Math.max(leastWidth, contentWidth(id) + 2 * padding));
  }
  const spans = new Map<string, Span>();
  const cells = new Map<string, Span>();
  const fill = (id: string, around: Span): void => {
    let x = around.x + Math.round((around.width - contentWidth(id)) / 2);
    for (const child of children.get(id) ?? []) {
      const width = widths.get(child.id) ?? 0;
      spans.set(child.id, { x, width });
      x += width + gap;
    }
    const width = cellWidths.get(id);
    if (width !== undefined) cells.set(id, { x, width });
  };
  const width = contentWidth('');
  fill('', { x: 0, width });
  for (const { id } of frames) fill(id, spans.get(id) ?? { x: 0, width: 0 });
  return { frames: spans, cells, width };
}

/** The width of things side by side. */
export function runWidth(widths: readonly number[], gap: number): number {
  return widths.reduce((sum, width) => sum + width, Math.max(0, widths.length - 1) * gap);
}

/** Puts things side by side in the middle of a span. */
export function centredRun(widths: readonly number[], gap: number, around: Span): Span[] {
  let x = around.x + Math.round((around.width - runWidth(widths, gap)) / 2);
  return widths.map((width) => {
    const span = { x, width };
    x += width + gap;
    return span;
  });
}
