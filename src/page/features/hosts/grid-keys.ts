import { keyTarget, type TreeIntent, type TreeRow } from '../../ui/tree-model.ts';
import { columns } from './cells.ts';

/** Position of the focus: a cell, or the whole row if `column` is -1. */
export interface At {
  readonly row: number;
  readonly column: number;
}

/** What a key does in the grid. */
export type GridIntent =
  | { readonly do: 'go'; readonly to: At }
  | Extract<TreeIntent, { do: 'expand' | 'collapse' }>;

/**
 * Keys of a treegrid, as in the ARIA authoring practices. Undefined for other keys.
 * - On a row, Right opens it, then goes to the first cell. Left closes it, then goes to the parent.
 * - In a cell, Left and Right move between cells. Left of the first cell is the row.
 * - Home and End go to the first or last row or cell. With `control`, always to a row.
 */
export function gridIntent(
  key: string,
  rows: readonly TreeRow[],
  at: At,
  { page, control }: { page: number; control: boolean },
): GridIntent | undefined {
  const { row, column } = at;
  const last = rows.length - 1;
  const go = (to: number, cell = column): GridIntent => ({
    do: 'go',
    to: { row: Math.max(0, Math.min(to, last)), column: cell },
  });
  switch (key) {
    case 'PageDown':
      return go(row + page);
    case 'PageUp':
      return go(row - page);
    case 'ArrowDown':
      return go(row + 1);
    case 'ArrowUp':
      return go(row - 1);
    case 'Home':
      return column < 0 || control ? go(0) : go(row, 0);
    case 'End':
      return column < 0 || control ? go(last) : go(row, columns.length - 1);
    case 'ArrowRight':
      if (column >= 0) return go(row, Math.min(column + 1, columns.length - 1));
      return rows[row]?.expandable === true && !rows[row].expanded
        ? { do: 'expand', ids: [rows[row].node.id] }
        : go(row, 0);
    case 'ArrowLeft': {
      if (column >= 0) return go(row, column - 1);
      const target = keyTarget(key, rows, row);
      return target?.do === 'collapse' ? target : target?.do === 'move' ? go(target.to) : undefined;
    }
    case '*': {
      const target = keyTarget(key, rows, row);
      return target?.do === 'expand' ? target : undefined;
    }
    default:
      return undefined;
  }
}

/**
 * Whether a key starts typing into the cell. Only letters and digits do, because signs can be
 * shortcuts.
 */
export function isCellText(
  event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey'>,
): boolean {
  return /^[\p{L}\p{N}]$/u.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey;
}
