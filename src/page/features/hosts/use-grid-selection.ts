import { useCallback, useEffect, useMemo, useRef, type RefObject } from 'react';
import { useSession, useTopologyIndex, useWorkspace } from '../../platform/react/workspace.tsx';
import { outlineMemory } from './outline-memory.ts';
import { parentIdsOf, rowIdOf } from './outline-tree.ts';
import type { OutlineRows } from './use-outline-rows.ts';

export interface GridSelection {
  readonly selection: ReadonlySet<string>;
  /** Selects a row. With `extend`, selects all rows from the start of the selection. */
  readonly choose: (at: number, extend?: boolean) => void;
  /** Adds a row to the selection, or removes it. */
  readonly toggle: (at: number) => void;
}

/**
 * Synchronises the selected rows with the selection of the design. If something is selected
 * elsewhere, its parents are opened and `reveal` scrolls to it without moving the focus.
 */
export function useGridSelection(
  { rows }: OutlineRows,
  reveal: (id: string) => void,
): GridSelection {
  const { session } = useWorkspace();
  const index = useTopologyIndex();
  const selection = useSession((state) => state.selection);
  const shown = useMemo(
    () => new Set([...selection].map((id) => rowIdOf(index, id))),
    [selection, index],
  );
  const ours: RefObject<ReadonlySet<string> | null> = useRef(null);
  const anchor = useRef<string | undefined>(undefined);

  const select = useCallback(
    (ids: readonly string[]): void => {
      const { select: choose, requestView } = session.getState();
      choose(ids);
      ours.current = session.getState().selection;
      // If the panel is maximised, a view request would replace it with the canvas.
      if (ids.length > 0) requestView('reveal', ids);
    },
    [session],
  );

  const holders = useCallback((id: string) => parentIdsOf(index, id), [index]);
  useEffect(() => {
    if (ours.current === selection) return;
    ours.current = selection;
    const first = [...shown].find((id) => index.elements.has(id));
    if (first === undefined) return;
    anchor.current = first;
    const { closed, set } = outlineMemory.getState();
    const hiding = holders(first).filter((id) => closed.has(id));
    if (hiding.length > 0) {
      set({ closed: new Set([...closed].filter((id) => !hiding.includes(id))) });
    }
    reveal(first);
  }, [selection, shown, index, holders, reveal]);

  return {
    selection: shown,
    choose(at, extend = false) {
      const id = rows[at]?.node.id;
      if (id === undefined) return;
      const from = extend ? rows.findIndex((row) => row.node.id === anchor.current) : -1;
      if (from < 0) {
        anchor.current = id;
        select([id]);
        return;
      }
      const range = rows.slice(Math.min(from, at), Math.max(from, at) + 1);
      select(range.map((row) => row.node.id));
    },
    toggle(at) {
      const id = rows[at]?.node.id;
      if (id === undefined) return;
      anchor.current = id;
      const next = new Set(shown);
      if (!next.delete(id)) next.add(id);
      select([...next]);
    },
  };
}
