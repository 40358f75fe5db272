import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type RefObject,
} from 'react';
import { cellKey, firstOpenCell } from '../../store/hosts-cell.ts';
import { topologyIndex, useSession, useWorkspace } from '../../platform/react/workspace.tsx';

export interface Caret {
  /** The key of the focused cell, or of the last focused one. Its row is always rendered. */
  readonly at: string | undefined;
  /** Focuses a cell, even in a row that is not rendered yet. */
  readonly goTo: (key: string) => void;
  /** Records that a cell has the focus, and selects its row's element (`card`) on the canvas. */
  readonly arrive: (key: string, card: string | undefined) => void;
  /** The `card` of the focused row, if the user typed its name and went on with Tab. */
  readonly tabbedRow: () => string | undefined;
  readonly setTabbedRow: (card: string | undefined) => void;
}

/**
 * Tracks and moves the focused cell of the table. It also focuses `session.askedCell`, which a
 * click outside the panel sets.
 * @param findOpenCell returns the key for which `firstOpenCell` stands
 */
export function useCellFocus(
  root: RefObject<HTMLElement | null>,
  findOpenCell: () => string | undefined,
): Caret {
  const { document, session } = useWorkspace();
  const [wish, setWish] = useState<{ key: string; does?: 'focus' | 'show' } | undefined>(() => {
    const [id] = session.getState().selection;
    const host = topologyIndex(document.getState().topology).components.get(id ?? '')?.host;
    return id === undefined
      ? undefined
      : { key: cellKey({ what: 'name', element: host ?? id }), does: 'show' };
  });
  const goTo = useCallback((key: string) => setWish({ key, does: 'focus' }), []);
  const isAllListed = useSession((state) => state.listedHosts === null);
  useLayoutEffect(() => {
    if (wish?.does === undefined) return;
    const cell = root.current?.querySelector<HTMLElement>(`[data-cell="${CSS.escape(wish.key)}"]`);
    cell?.scrollIntoView({ block: 'nearest' });
    if (wish.does === 'focus') cell?.focus({ preventScroll: true });
    // Also runs when `isAllListed` changes, because a filtered-out row can be focused only after
    // the filter is cleared.
  }, [wish, root, isAllListed]);

  const asked = useSession((state) => state.askedCell);
  useEffect(() => {
    if (asked === null) return undefined;
    // Waits one frame, because the opening panel takes the focus first.
    const frame = requestAnimationFrame(() => {
      session.getState().set({ askedCell: null });
      goTo((asked === firstOpenCell && findOpenCell()) || asked);
    });
    return () => cancelAnimationFrame(frame);
  }, [asked, session, goTo, findOpenCell]);

  const tabbed = useRef<string>(undefined);
  const arrive = useCallback(
    (key: string, card: string | undefined) => {
      if (card !== tabbed.current) tabbed.current = undefined;
      setWish((before) => (before?.key === key ? before : { key }));
      const { selection, select, requestView } = session.getState();
      if (card === undefined) select([]);
      else if (selection.size !== 1 || !selection.has(card)) {
        select([card]);
        requestView('reveal', [card]);
      }
    },
    [session],
  );
  const at = wish?.key;
  return useMemo(
    () => ({
      at,
      goTo,
      arrive,
      tabbedRow: () => tabbed.current,
      setTabbedRow: (card) => void (tabbed.current = card),
    }),
    [at, goTo, arrive],
  );
}
