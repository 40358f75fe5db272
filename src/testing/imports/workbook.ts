import { strToU8, zipSync } from 'fflate';

const main = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const relations = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

/**
 * Builds an .xlsx file from rows by sheet name, with shared strings as Excel writes them.
 * @param merged ranges such as `A2:A4`
 */
export function buildWorkbook(
  sheets: Readonly<Record<string, readonly (readonly string[])[]>>,
  merged: readonly string[] = [],
): Uint8Array {
  const all = Object.entries(sheets);
  const texts = [...new Set(all.flatMap(([, rows]) => rows.flat()))];
  const cell = (text: string, column: number, row: number): string =>
    text === ''
      ? ''
      : `<c r="${String.fromCodePoint(65 + column)}${row}" t="s"><v>${texts.indexOf(text)}</v></c>`;
  const ranges = merged.map((range) => `<mergeCell ref="${range}"/>`).join('');
  const merges = ranges && `<mergeCells>${ranges}</mergeCells>`;
  const parts = {
    'xl/workbook.xml': `<workbook xmlns="${main}" xmlns:r="${relations}"><sheets>${all.map(([name], at) => `<sheet name="${name}" sheetId="${at + 1}" r:id="r${at}"/>`).join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${all.map((_, at) => `<Relationship Id="r${at}" Type="${relations}/worksheet" Target="worksheets/sheet${at}.xml"/>`).join('')}<Relationship Id="s" Type="${relations}/sharedStrings" Target="sharedStrings.xml"/></Relationships>`,
    'xl/sharedStrings.xml': `<sst xmlns="${main}">${texts.map((text) => `<si><t>${text}</t></si>`).join('')}</sst>`,
    ...Object.fromEntries(
      all.map(([, rows], at) => [
        `xl/worksheets/sheet${at}.xml`,
        `<worksheet xmlns="${main}"><sheetData>${rows.map((row, n) => `<row r="${n + 1}">${row.map((text, column) => cell(text, column, n + 1)).join('')}</row>`).join('')}</sheetData>${merges}</worksheet>`,
      ]),
    ),
  };
  return zipSync(
    Object.fromEntries(Object.entries(parts).map(([path, text]) => [path, strToU8(text)])),
  );
}
