import type { TableBlock } from '../../../report/blocks/block.ts';
import type {
  FailureMatrix,
  FailureRow,
} from '../../../verdict/analysis/scenario/failure-matrix.ts';
import type { ApiState } from '../../../verdict/analysis/verdict.ts';
import type { ScenarioStep } from '../../../design/model/topology.ts';

/** A row of the matrix with its texts, in the order of the columns. */
export interface MatrixRow {
  readonly key: string;
  readonly failure: FailureRow;
  readonly cells: readonly string[];
}

export const eventColumn = 2;
/** Column with the API state. It is sorted by severity, all others by text. */
export const apiColumn = 4;

export interface Sorting {
  readonly column: number;
  readonly descending: boolean;
}

export interface MatrixFilter {
  /** Shows only failures that take the API down or cause some requests to fail. */
  readonly lostOnly: boolean;
  readonly query: string;
  /** Null for the order of the design. */
  readonly sorting: Sorting | null;
}

/**
 * The rows for all single failures. The first row of `table` is the design without failures, so
 * skip it.
 */
export function matrixRows(
  { rows }: FailureMatrix,
  table: TableBlock<string>,
): readonly MatrixRow[] {
  return rows.map((failure, at) => ({
    key: `${failure.id} ${failure.how} ${failure.seenFrom}`,
    failure,
    cells: table.rows[at + 1] ?? [],
  }));
}

const worstFirst: readonly ApiState[] = ['unavailable', 'partial', 'degraded', 'available'];

/** Whether clients lose the API, or some of their requests fail. */
export function isLost({ failure }: MatrixRow): boolean {
  const { api } = failure.outcome;
  return api === 'unavailable' || api === 'partial';
}

/** Filters and sorts the rows. */
export function chosenRows(
  rows: readonly MatrixRow[],
  { lostOnly, query, sorting }: MatrixFilter,
  language: string,
): readonly MatrixRow[] {
  const wanted = query.trim().toLowerCase();
  const shown = rows.filter(
    (row) =>
      (!lostOnly || isLost(row)) &&
      (wanted === '' || row.cells.some((cell) => cell.toLowerCase().includes(wanted))),
  );
  if (sorting === null) return shown;
  const { column, descending } = sorting;
  const texts = new Intl.Collator(language, { numeric: true });
  const compare = (a: MatrixRow, b: MatrixRow): number =>
    column === apiColumn
      ? worstFirst.indexOf(a.failure.outcome.api) - worstFirst.indexOf(b.failure.outcome.api)
      : texts.compare(a.cells[column] ?? '', b.cells[column] ?? '');
  return shown.toSorted((a, b) => (descending ? compare(b, a) : compare(a, b)));
}

/**
 * The next sort order after a click on a column: ascending, descending, then the order of the
 * design.
 */
export function nextSorting(sorting: Sorting | null, column: number): Sorting | null {
  if (sorting?.column !== column) return { column, descending: false };
  return sorting.descending ? null : { column, descending: true };
}

/** The scenario step that simulates a row. */
export function scenarioStepOf({ id, how }: FailureRow): ScenarioStep {
  return { action: how === 'isolated' ? 'cut' : 'fail', targets: [id] };
}
