import { ipFamily } from '../model/network/ip.ts';
import { hasMasterRole, looksLikeHostName, type Table } from './column-fields.ts';
import { isSentence, plainLine } from './list-notes.ts';
import {
  fieldOfHeader,
  placeFields,
  readRoles,
  type PlaceField,
  type TableField,
} from './words.ts';

/**
 * The kind of location that a heading implies: `hypervisor` for `pve1`, `zone` for `Site Leeds`.
 */
export function locationKindOfLabel(label: string): PlaceField | undefined {
  const chinese = /^\w{1,4}(机房|机柜|可用区)$|^(机房|机柜|可用区)\w{1,4}$/.exec(label);
  if (chinese) return fieldOfHeader(chinese[1] ?? chinese[2]!) as PlaceField;
  const words = label.match(/\p{L}+/gu) ?? [];
  // The label must name one location. “Proxmox hosts” does not.
  const isOne = /\d$|[ _-][a-z]$/i.test(label) || /^(?:[Ss]ite|[Zz]one|DC):? \p{Lu}/u.test(label);
  if (!isOne || label.split(' ').length > 2) return undefined;
  const fields = new Set(
    words.map((word) => fieldOfHeader(word) ?? (word.length > 2 && fieldOfHeader(`${word}host`))),
  );
  return placeFields.findLast((field) => fields.has(field));
}

/**
 * Whether a heading names a role, such as “Masters”. `node1` in `node1: cp-1, cp-2` is a location.
 */
export function isRoleLabel(label: string): boolean {
  return (
    !/\d$/.test(label) &&
    locationKindOfLabel(label) === undefined &&
    roleOfLabel(label) !== undefined
  );
}

function roleOfLabel(label: string): string | undefined {
  return [label, label.replace(/s$/i, '')].find((each) => readRoles(each).ok);
}

/**
 * Writes headings into the rows below them, as their role or their location.
 * @param headings those of each row, the outermost first
 */
export function copyHeadingsIntoRows(
  table: Table,
  headings: readonly (readonly string[])[],
): Table {
  const all = [...new Set(headings.flat())];
  const others = all.filter((each) => !isRoleLabel(each));
  // Headings count as roles only if one means masters, so “Kubernetes nodes” does not make all
  // hosts workers.
  const areRoles = all.some((each) => isRoleLabel(each) && hasMasterRole(each));
  const fields = [...table.fields];
  // The headings whose column is already filled. They become an unused column.
  const extra = table.rows.map(() => '');
  const guessed = new Set<string>();
  const fieldOfHeading = (label: string, depth: number): TableField | undefined => {
    const isBesideRoles = areRoles && headings.some((each) => isRoleLabel(each[depth] ?? '0'));
    if (isBesideRoles) return 'role';
    return others.includes(label) ? (locationKindOfLabel(label) ?? 'zone') : undefined;
  };
  const rows = table.rows.map((given, at) => {
    const row = [...given];
    for (const [depth, label] of (headings[at] ?? []).entries()) {
      const field = fieldOfHeading(label, depth);
      if (field === undefined) continue;
      if (!fields.includes(field)) fields.push(field);
      const column = fields.indexOf(field);
      if (!row[column] && field === 'zone' && !locationKindOfLabel(label)) guessed.add(label);
      row[column] ||= field === 'role' ? (roleOfLabel(label) ?? label) : label;
      if (field !== 'role' && row[column] !== label) extra[at] = label;
    }
    return row;
  });
  const extraAt = extra.some(Boolean) ? fields.push(null) - 1 : -1;
  return {
    ...table,
    rows: rows.map((row, line) =>
      fields.map((_field, at) => (at === extraAt ? extra[line] : row[at]) ?? ''),
    ),
    heads: table.heads && fields.map((field, at) => table.heads?.[at] ?? field ?? 'heading'),
    fields,
    ...(guessed.size > 0 && { guessedZones: [...guessed] }),
  };
}

const nameWithoutDigits = (name = ''): string => name.replace(/\d/g, '').toLowerCase();

/**
 * Treats rows with a single cell, such as “Frankfurt”, as headings, and copies them into the rows
 * below.
 */
export function applyHeadingRows(table: Table): Table {
  const { rows, fields, heads } = table;
  const filled = rows.map((row) => {
    const cells = row.filter((cell) => cell !== '');
    // A sentence with commas has been split into cells.
    const isSplit =
      /(?: \S+){3}/.test(cells[0] ?? '') &&
      isSentence(cells.join(' ')) &&
      !cells.some((cell) => ipFamily(cell) || isRoleLabel(cell));
    return isSplit ? [cells.join(', ')] : cells;
  });
  const full = rows.filter((_row, at) => filled[at]?.length !== 1);
  const stems = new Set(full.map((row) => nameWithoutDigits(row[fields.indexOf('name')])));
  const labels = filled.map(([cell = '', second], at) => {
    const isHost =
      (fields.indexOf('role') > 0 && cell === rows[at]?.[fields.indexOf('role')]) ||
      stems.has(nameWithoutDigits(cell)) ||
      ipFamily(cell) !== undefined ||
      (looksLikeHostName(cell) && locationKindOfLabel(cell) === undefined);
    return second === undefined && !isHost ? plainLine(cell).replace(/[:：]$/, '') : undefined;
  });
  const isAlwaysFilled = (field: TableField): boolean =>
    full.length > 1 && full.every((row) => row[fields.indexOf(field)]);
  const isHeaded =
    labels[0] !== undefined &&
    full.length > 1 &&
    (fields.includes('role') || fields.includes('address'));
  if (!isHeaded && !isAlwaysFilled('address'))
    return { ...table, rows: rows.filter((_row, at) => !isSentence(labels[at] ?? '')) };
  const isTitle = heads === undefined && labels.filter(Boolean).length === 1;
  const unread: string[] = [];
  const headings: string[][] = [];
  let above: string[] = [];
  for (const [at, label] of labels.entries()) {
    if (label === undefined) headings.push(above);
    else if (isHeaded && at + 1 < rows.length && labels[at + 1] === undefined)
      above = isTitle ? [] : [label];
    // A single word can be a host. `looseLinesOf` reports longer texts.
    else if (at > 0 && /^[\p{L}\d._-]+$/u.test(label) && !isSentence(label)) unread.push(label);
  }
  const hosts = rows.filter((_row, at) => labels[at] === undefined);
  return copyHeadingsIntoRows({ ...table, rows: hosts, ...(unread[0] && { unread }) }, headings);
}
