import { useCallback, useState } from 'react';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Leaving } from './cell-field.tsx';
import { cellEditor, columns, type OutlineColumn } from './cells.ts';
import type { OutlineRows } from './use-outline-rows.ts';

/** The cell that is being edited. */
export interface EditedCell {
  readonly id: string;
  readonly column: OutlineColumn;
  /** Text that replaces the content when the user starts to type. */
  readonly typed?: string | undefined;
}

interface Options {
  readonly index: TopologyIndex;
  readonly outline: OutlineRows;
  /** Whether a cell has the focus, not the whole row. */
  readonly inCell: boolean;
  readonly goTo: (id: string, column: number, focus: boolean) => void;
  readonly choose: (row: number) => void;
}

export interface CellEditing {
  readonly editing: EditedCell | null;
  readonly begin: (cell: EditedCell) => void;
  /** Ends the edit and moves the focus according to the key. */
  readonly leave: (leaving: Leaving) => void;
}

/** Keeps which cell is edited, and moves the focus afterwards. */
export function useCellEditing(options: Options): CellEditing {
  const { index, outline, inCell, goTo, choose } = options;
  const { rows, places } = outline;
  const [editing, setEditing] = useState<EditedCell | null>(null);
  /** The next editable cell, searching in steps of `step` cells. */
  const editableFrom = (cell: EditedCell, step: number): EditedCell | undefined => {
    const width = columns.length;
    const from = (places.get(cell.id) ?? 0) * width + columns.indexOf(cell.column);
    for (let at = from + step; at >= 0; at += step) {
      const id = rows[Math.floor(at / width)]?.node.id;
      const column = columns[at % width];
      if (id === undefined || column === undefined) return undefined;
      if (cellEditor(index, id, column) !== undefined) return { id, column };
    }
    return undefined;
  };
  const stand = ({ id, column }: EditedCell): void => {
    goTo(id, columns.indexOf(column), true);
    choose(places.get(id) ?? 0);
  };
  const leave = (leaving: Leaving): void => {
    setEditing(null);
    if (editing === null || leaving === 'away') return;
    if (leaving === 'stay') {
      goTo(editing.id, inCell ? columns.indexOf(editing.column) : -1, true);
      return;
    }
    const steps = { next: 1, previous: -1, below: columns.length, above: -columns.length };
    const next = editableFrom(editing, steps[leaving]);
    if (next === undefined) stand(editing);
    else if (leaving === 'below' || leaving === 'above') stand(next);
    else {
      goTo(next.id, columns.indexOf(next.column), false);
      choose(places.get(next.id) ?? 0);
      setEditing(next);
    }
  };
  return { editing, begin: useCallback((cell) => setEditing(cell), []), leave };
}
