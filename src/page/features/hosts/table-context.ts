import { createContext, use, useEffect } from 'react';
import type { ExplainedDiagnostic } from '../../store/assessment.ts';
import type { HostsTableCell } from './rows.ts';
import type { Caret } from './use-cell-focus.ts';

/** What all cells share. */
export interface HostsTableState {
  readonly caret: Caret;
  readonly readOnly: boolean;
  /** Reads the current rows from the store, including an edit that has not rendered yet. */
  readonly rowsNow: () => readonly (readonly HostsTableCell[])[];
  /** The first error of each cell, by its key. */
  readonly errors: ReadonlyMap<string, ExplainedDiagnostic>;
  /** The notes about valid addresses that seem mistyped, by the key of their cell. */
  readonly doubts: ReadonlyMap<string, ExplainedDiagnostic>;
  /** Why the design did not take what is typed in a cell or a network's field, by its key. */
  readonly refusals: ReadonlyMap<string, string>;
  readonly refuse: (key: string, reason: string | undefined) => void;
  /** The addresses that the typed network would give, by element. */
  readonly coming: ReadonlyMap<string, readonly string[]> | undefined;
  /**
   * Called when nothing is left to type. Focuses a cell with an error, or else the button that keeps
   * the suggestions, or else the download.
   */
  readonly onComplete: (from: string) => void;
}

export const TableContext = createContext<HostsTableState | null>(null);

export function useHostsTable(): HostsTableState {
  const table = use(TableContext);
  if (table === null) throw new Error('TableContext is missing');
  return table;
}

/** Lists `reason` in the table's `refusals` for as long as the field of `key` shows it. */
export function useShownRefusal(key: string, reason: string | undefined): void {
  const { refuse } = useHostsTable();
  useEffect(() => {
    if (reason === undefined) return undefined;
    refuse(key, reason);
    return () => refuse(key, undefined);
  }, [key, reason, refuse]);
}
