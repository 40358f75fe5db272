import { strFromU8, strToU8, zipSync } from 'fflate';
import type { LeftOut } from '../../design/model/provenance/left-out.ts';
import { unzipUpTo } from '../../design/persistence/unzip-up-to.ts';
import { readWorkbook, type WorkbookReading } from './workbook.ts';

const mostBytes = 20_000_000;
const address = /\b\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}\b/;

/** The text after each opening tag of this name, up to the next one. */
const xmlElements = (xml: string, tag: string): string[] =>
  xml.split(new RegExp(`<${tag}(?=[ />])`)).slice(1);

const attributeOf = (element: string, name: string): string =>
  element.split('>', 1)[0]?.split(` ${name}="`, 2)[1]?.split('"', 1)[0] ?? '';

/**
 * Reads a workbook without its hidden and struck-through rows, which are often hosts that are gone.
 * These rows are listed as left out, and so are sheets that have addresses but no table of hosts.
 */
export async function readVisibleSheets(bytes: Uint8Array, file: string): Promise<WorkbookReading> {
  const parts = unzipUpTo(bytes, (path) => /\.(?:xml|rels)$/.test(path), {
    each: mostBytes,
    all: mostBytes,
  });
  if (typeof parts === 'string') return readWorkbook(bytes, file);
  const textOf = (path: string): string => strFromU8(parts.get(path) ?? new Uint8Array());
  const struck = strikethroughStyleIds(textOf('xl/styles.xml'));
  const isAddress = xmlElements(textOf('xl/sharedStrings.xml'), 'si').map((each) =>
    address.test(each),
  );
  const hasAddress = (cell: string): boolean =>
    attributeOf(cell, 't') === 's'
      ? isAddress[Number(/<v>(\d+)/.exec(cell)?.[1])] === true
      : address.test(cell);
  const targets = new Map(
    xmlElements(textOf('xl/_rels/workbook.xml.rels'), 'Relationship').map((each) => [
      attributeOf(each, 'Id'),
      attributeOf(each, 'Target').replace(/^(?:\/xl\/)?/, 'xl/'),
    ]),
  );
  const names = new Map(
    xmlElements(textOf('xl/workbook.xml'), 'sheet').map((each) => [
      targets.get(attributeOf(each, 'r:id')) ?? '',
      attributeOf(each, 'name').replaceAll('&amp;', '&'),
    ]),
  );
  const changed: Record<string, Uint8Array> = {};
  const sheets = [...names].map(([path, name]) => {
    const xml = textOf(path);
    const rows = xmlElements(xml, 'row');
    const gone = new Set(
      rows.filter((row) => {
        const cells = xmlElements(row, 'c').filter(hasAddress);
        const isHidden = /^(?:1|true)$/.test(attributeOf(row, 'hidden'));
        return (
          cells.length > 0 &&
          (isHidden || cells.every((cell) => struck.has(Number(attributeOf(cell, 's')))))
        );
      }),
    );
    if (gone.size > 0) {
      const kept = rows.map((row) =>
        gone.has(row) ? row.slice(row.indexOf('</row>') + 6) : `<row${row}`,
      );
      changed[path] = strToU8(xml.slice(0, xml.search(/<row[ />]/)) + kept.join(''));
    }
    return {
      name,
      place: names.size === 1 ? file : `${file} · ${name}`,
      hidden: [...gone].map((row) => attributeOf(row, 'r')),
      hasAddresses: rows.some((row) => xmlElements(row, 'c').some(hasAddress)),
    };
  });
  const isChanged = Object.keys(changed).length > 0;
  const read = await readWorkbook(
    isChanged ? zipSync({ ...Object.fromEntries(parts), ...changed }, { level: 0 }) : bytes,
    file,
  );
  if (!read.ok) return read;
  const unread = sheets
    .filter(
      ({ place, hasAddresses }) => hasAddresses && read.sheets.every((each) => each.file !== place),
    )
    .map(({ name }): LeftOut => ({ kind: 'sheet', place: file, about: name }));
  return {
    ok: true,
    sheets: read.sheets.map((sheet) => {
      const hidden = sheets.find(({ place }) => place === sheet.file)?.hidden ?? [];
      const rows = hidden.map((about): LeftOut => ({
        kind: 'hidden-row',
        place: sheet.file,
        about,
      }));
      const leftOut = [...(sheet.leftOut ?? []), ...rows, ...unread];
      return leftOut.length === 0 ? sheet : { ...sheet, leftOut };
    }),
  };
}

/** The numbers of the cell styles whose font is struck through. */
function strikethroughStyleIds(xml: string): ReadonlySet<number> {
  const contentOfTag = (tag: string): string =>
    xmlElements(xml, tag)[0]?.split(`</${tag}>`, 1)[0] ?? '';
  const isStruck = xmlElements(contentOfTag('fonts'), 'font').map((font) =>
    /<strike(?! val="(?:0|false)")/.test(font),
  );
  return new Set(
    xmlElements(contentOfTag('cellXfs'), 'xf').flatMap((style, at) =>
      isStruck[Number(attributeOf(style, 'fontId'))] ? [at] : [],
    ),
  );
}
