import { zipSync } from 'fflate';
import { writeCells } from '../../design/commands/table/write-rows.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { unzipUpTo } from '../../design/persistence/unzip-up-to.ts';
import { isConfig, type GivenConfig } from '../configs/read-configs.ts';

const texts = localizedTexts({
  damaged: '{file} is a damaged workbook. Open it in Excel and save it again.',
  tooLarge:
    '{file} has more than 20 MB of cells and was not read. Copy the rows of the hosts, and paste them.',
  noHosts:
    'No sheet of {file} lists hosts with their names, addresses and roles. Copy the rows and paste them, to choose the columns yourself.',
});

const mostBytes = 20_000_000;

export type WorkbookReading =
  /** At least one. Each text has the rows of a sheet, as a spreadsheet copies them. */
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
  const no = (why: keyof typeof texts): WorkbookReading => ({
    ok: false,
    message: message(texts[why], { file }),
  });
  const parts = unzipUpTo(bytes, (path) => /\.(?:xml|rels)$/.test(path), {
    each: mostBytes,
    all: mostBytes,
  });
  if (typeof parts === 'string') return no(parts === 'damaged' ? 'damaged' : 'tooLarge');
  const { default: readSheets } = await import('read-excel-file/universal');
  // The library unpacks without a limit, and in a worker that the page does not allow.
  const stored = zipSync(Object.fromEntries(parts), { level: 0 });
  const all = await readSheets(stored).catch(() => undefined);
  if (all === undefined) return no('damaged');
  const sheets = all
    .map(({ sheet, data }) => ({
      file: all.length === 1 ? file : `${file} · ${sheet}`,
      text: `${writeCells(data.map((row) => row.map(cellText)))}\n`,
    }))
    .filter((sheet) => isConfig(sheet, 'table'));
  return sheets.length === 0 ? no('noHosts') : { ok: true, sheets };
}

function cellText(value: unknown): string {
  // No field is a date, and its text would depend on the time zone.
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}
