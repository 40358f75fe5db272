import { strFromU8, strToU8, zipSync } from 'fflate';
import { placeFields } from '../../design/lists/words.ts';
import { readTable } from '../../design/lists/read-table.ts';
import { tableLimits } from '../../design/lists/table-from-cells.ts';
import { cellsToTsv } from '../../design/lists/write-rows.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { unzipUpTo } from '../../design/persistence/unzip-up-to.ts';
import { isConfig, type GivenConfig } from '../configs/read-configs.ts';
import { sheetPaths, trimSheetToLimits, mergedCellsIn, type MergedCells } from './sheet-parts.ts';

const texts = localizedTexts({
  damaged: '{file} is a damaged workbook. Open it in Excel and save it again.',
  tooLarge:
    '{file} has more than 20 MB of cell data and was not read. Copy and paste the rows that list the hosts.',
  tooLong:
    'The host list in {file} has more than {rows} rows or {columns} columns, and was not read. Copy and paste only the rows and columns for this cluster.',
  noHosts:
    'No sheet in {file} lists hosts with their names, addresses and roles. To choose the columns yourself, copy and paste the rows.',
});

export const damagedWorkbook = texts.damaged;

const mostBytes = 20_000_000;
const mostCells = 2_000_000;
/**
 * How many stray cells beyond the size limits are tolerated. More mean that the table itself is too
 * large.
 */
const mostStray = 5;

export type WorkbookReading =
  /** At least one sheet, each as tab-separated text. */
  | { readonly ok: true; readonly sheets: readonly GivenConfig[] }
  | { readonly ok: false; readonly message: Message };

/** Whether a zip is an Excel workbook. */
export function isWorkbook(bytes: Uint8Array): boolean {
  const found = unzipUpTo(bytes, (path) => path === 'xl/workbook.xml', {
    each: mostBytes,
    all: mostBytes,
  });
  return typeof found !== 'string' && found.size > 0;
}

/** Returns the sheets of an Excel workbook that list hosts. Never rejects. */
export async function readWorkbook(bytes: Uint8Array, file: string): Promise<WorkbookReading> {
  const failWith = (why: keyof typeof texts): WorkbookReading => ({
    ok: false,
    message: message(texts[why], { file, ...tableLimits }),
  });
  const parts = unzipUpTo(bytes, (path) => /\.(?:xml|rels)$/.test(path), {
    each: mostBytes,
    all: mostBytes,
  });
  if (typeof parts === 'string') return failWith(parts === 'damaged' ? 'damaged' : 'tooLarge');
  const textOf = (path: string): string => strFromU8(parts.get(path) ?? new Uint8Array());
  const paths = sheetPaths(textOf('xl/workbook.xml'), textOf('xl/_rels/workbook.xml.rels'));
  if (new Set(paths).size < paths.length) return failWith('damaged');
  const cut = paths.map((path) => ({ path, ...trimSheetToLimits(textOf(path), mostStray + 1) }));
  if (cut.reduce((sum, { size }) => sum + size, 0) > mostCells) return failWith('tooLarge');
  const { default: readSheets } = await import('read-excel-file/universal');
  // Repacks the trimmed sheets without compression. The library would decompress without a size
  // limit, and in a web worker that the page does not allow.
  const changed = cut.flatMap(({ path, xml }) => (xml === '' ? [] : [[path, strToU8(xml)]]));
  const stored = zipSync(Object.fromEntries([...parts, ...changed]), { level: 0 });
  const all = await readSheets(stored).catch(() => undefined);
  if (all === undefined) return failWith('damaged');
  const sheets: GivenConfig[] = [];
  for (const [at, { sheet, data: cells }] of all.entries()) {
    const written = cells.map((row) => row.map(cellText));
    const data = withMergedLocations(written, mergedCellsIn(cut[at]?.xml ?? ''));
    const name = all.length === 1 ? file : `${file} · ${sheet}`;
    const configOfRows = (rows: typeof data): GivenConfig => ({
      file: name,
      text: `${cellsToTsv(rows)}\n`,
    });
    const outside = cut[at]?.outside ?? [];
    const whole = configOfRows(data);
    if (isConfig(whole, 'table')) {
      if (outside.length > mostStray) return failWith('tooLong');
      const leftOut = outside.map((about) => ({ kind: 'cell', place: name, about }) as const);
      sheets.push({ ...whole, ...(leftOut.length > 0 && { leftOut }) });
    } else if (
      data.length > tableLimits.rows &&
      isConfig(configOfRows(data.slice(0, 100)), 'table')
    ) {
      return failWith('tooLong');
    }
  }
  return sheets.length === 0 ? failWith('noHosts') : { ok: true, sheets };
}

/**
 * Copies the value of a merged location cell into each row it spans, because plain text cannot show
 * merged cells.
 */
function withMergedLocations(rows: string[][], merged: readonly MergedCells[]): string[][] {
  const reading = merged.length > 0 ? readTable(cellsToTsv(rows)) : undefined;
  if (reading?.ok !== true) return rows;
  const { fields, heads } = reading.table;
  const filled = rows.map((row) => [...row]);
  // The merged ranges in location columns. The loop caps their number against malformed files: a
  // valid column has fewer ranges than rows.
  const located = merged.filter(({ column }) =>
    placeFields.some((each) => each === fields[column]),
  );
  for (const { column, first, last } of located.slice(0, rows.length * placeFields.length)) {
    const value = rows[first]?.[column] ?? '';
    if (value.trim() === heads?.[column]) continue;
    for (const row of filled.slice(first + 1, last + 1)) {
      if (row.some((cell) => cell !== '')) row[column] = value;
    }
  }
  return filled;
}

function cellText(value: unknown): string {
  // Drops dates and other types. No field is a date, and its text would depend on the time zone.
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}
