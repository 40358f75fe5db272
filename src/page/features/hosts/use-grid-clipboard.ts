import { useEffect, useEffectEvent, useState, type RefObject } from 'react';
import { writeRows } from '../../../design/commands/table/write-rows.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { TreeRow } from '../../ui/tree-model.ts';
import type { OutlineColumn } from './cells.ts';
import { partOfRow, type OutlineNode } from './outline-tree.ts';
import { pasteCells } from './paste-cells.ts';
import type { RowEdits } from './use-row-edits.ts';

export interface GridClipboard {
  /** Ids of the rows that were cut and not pasted yet. */
  readonly cut: ReadonlySet<string>;
  /** Cancels the cut. Returns false if there was none. */
  readonly cancelCut: () => boolean;
}

interface Options {
  readonly root: RefObject<HTMLElement | null>;
  readonly index: TopologyIndex;
  readonly rows: readonly TreeRow<OutlineNode>[];
  readonly selection: ReadonlySet<string>;
  /** Position of the focus: cut rows move into this row, and pasted cells start here. */
  readonly at: { readonly row: number; readonly column: OutlineColumn | undefined };
  readonly edits: RowEdits;
  readonly readOnly: boolean;
}

const nothing: ReadonlySet<string> = new Set();

/**
 * Handles copy, cut and paste while the grid has the focus:
 * - Copied rows can be pasted into a spreadsheet.
 * - Cut rows move into the row where they are pasted.
 * - Lines pasted on a cell fill its column downwards.
 */
export function useGridClipboard(options: Options): GridClipboard {
  const [cut, setCut] = useState<{ ids: ReadonlySet<string>; text: string }>({
    ids: nothing,
    text: '',
  });

  const hear = useEffectEvent((event: ClipboardEvent): void => {
    const { root, index, rows, selection, readOnly } = options;
    const focused = document.activeElement;
    // The event target can be the last text cursor. Check the focused element instead.
    if (focused === null || root.current?.contains(focused) !== true) return;
    if (focused.matches('input, select')) return;
    const { clipboardData } = event;
    if (clipboardData === null) return;
    const take = (): void => {
      event.preventDefault();
      event.stopPropagation();
    };
    if (event.type === 'paste') {
      const text = clipboardData.getData('text/plain');
      const below = rows.slice(options.at.row).map(({ node }) => node.id);
      if (cut.ids.size > 0 && text.trim() === cut.text.trim()) {
        take();
        if (!readOnly && options.edits.move([...cut.ids], below[0] ?? null)) {
          setCut({ ids: nothing, text: '' });
        }
        return;
      }
      const { column } = options.at;
      const command = column === undefined ? undefined : pasteCells(index, below, column, text);
      // Everything else is pasted like on the canvas.
      if (command === undefined) return;
      take();
      if (!readOnly) options.edits.run(command);
      return;
    }
    take();
    const ids = rows.flatMap(({ node }) => (selection.has(node.id) ? [node.id] : []));
    if (ids.length === 0) return;
    const text = writeRows(
      index,
      ids.map((id) => partOfRow(index, id)?.id ?? id),
    );
    clipboardData.setData('text/plain', text);
    setCut({ ids: event.type === 'cut' && !readOnly ? new Set(ids) : nothing, text });
  });

  useEffect(() => {
    const listen = (event: ClipboardEvent): void => hear(event);
    const types = ['copy', 'cut', 'paste'] as const;
    for (const type of types) document.addEventListener(type, listen, true);
    return () => {
      for (const type of types) document.removeEventListener(type, listen, true);
    };
  }, []);

  return {
    cut: cut.ids,
    cancelCut() {
      if (cut.ids.size === 0) return false;
      setCut({ ids: nothing, text: '' });
      return true;
    },
  };
}
