import { tableLimits } from '../../design/lists/table-from-cells.ts';

/** The row limit of a sheet, with room for title rows above the table's header. */
const mostRows = tableLimits.rows + 100;

/** The paths of the sheets in the zip, in their order. */
export function sheetPaths(workbook: string, relations: string): string[] {
  const targets = new Map(
    tagsOf(relations, 'Relationship').map((tag) => [
      attributeOf(tag, 'Id'),
      attributeOf(tag, 'Target'),
    ]),
  );
  return tagsOf(workbook, 'sheet').map((tag) => {
    const target = targets.get(attributeOf(tag, 'id')) ?? '';
    return target.startsWith('/') ? target.slice(1) : `xl/${target}`;
  });
}

/** Cells of one column that are merged. Rows and columns are counted from 0. */
export interface MergedCells {
  readonly column: number;
  readonly first: number;
  readonly last: number;
}

/** The merged cells of a sheet, by their left column, which has the value. */
export function mergedCellsIn(sheet: string): MergedCells[] {
  return tagsOf(sheet, 'mergeCell').flatMap((tag) => {
    const [, letters, first, last] =
      /^([A-Z]{1,3})(\d{1,7}):[A-Z]{1,3}(\d{1,7})$/.exec(attributeOf(tag, 'ref') ?? '') ?? [];
    return letters === undefined
      ? []
      : [{ column: columnNumber(letters) - 1, first: Number(first) - 1, last: Number(last) - 1 }];
  });
}

/** 1 for `A`, 27 for `AA`. */
function columnNumber(letters: string): number {
  return [...letters].reduce((sum, each) => sum * 26 + Number.parseInt(each, 36) - 9, 0);
}

function tagsOf(xml: string, name: string): string[] {
  return (xml.match(/<[^<>]*/g) ?? []).filter((tag) => tagNameOf(tag) === name);
}

/**
 * The name of an XML tag without its namespace prefix. For a closing tag, it begins with a slash.
 */
function tagNameOf(tag: string): string {
  const [, slash = '', name = ''] = /^<(\/?)(?:\w{1,20}:)?(\w{1,20})/.exec(tag) ?? [];
  return slash + name;
}

function attributeOf(tag: string, name: string): string | undefined {
  const [, , value] = new RegExp(`[\\s:]${name}=(["'])(.*?)\\1`).exec(tag) ?? [];
  return value;
}

export interface CutSheet {
  readonly xml: string;
  /** References of the first few non-empty cells that were removed, such as `XFD5000`. */
  readonly outside: readonly string[];
  /** The number of cells that remain: width times height. */
  readonly size: number;
}

/**
 * Removes the rows and cells beyond `tableLimits` from a sheet's XML. `read-excel-file` fills the
 * whole rectangle up to the last cell, so one stray cell would cost gigabytes.
 * @param most how many removed cells to name
 */
export function trimSheetToLimits(sheet: string, most: number): CutSheet {
  const outside: string[] = [];
  let [row, width, height] = [0, 0, 0];
  let cell = '';
  let skipsUntil: string | undefined;
  const xml = sheet.replace(/<[^<]*/g, (tag) => {
    const name = tagNameOf(tag);
    let isOutside = name === 'dimension';
    if (name === 'row') {
      row = Number(attributeOf(tag, 'r') ?? row + 1);
      isOutside = !(row <= mostRows);
      if (!isOutside) height = Math.max(height, row);
    } else if (name === 'c') {
      cell = attributeOf(tag, 'r') ?? '';
      const [, letters = '', digits = '0'] = /^([A-Z]*)(\d*)/.exec(cell) ?? [];
      const column = columnNumber(letters);
      isOutside = column > tableLimits.columns || Number(digits) > mostRows;
      if (!isOutside) width = Math.max(width, column);
    }
    if (skipsUntil === undefined) {
      if (isOutside && !tag.includes('/>')) skipsUntil = `/${name}`;
      return isOutside ? '' : tag;
    }
    if ((name === 'v' || name === 'is') && outside.length < most) outside.push(cell.slice(0, 12));
    if (name === skipsUntil) skipsUntil = undefined;
    return '';
  });
  return { xml, outside, size: width * height };
}
