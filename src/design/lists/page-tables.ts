import { hasMasterRole, mostCellsFitField, type Table } from './column-fields.ts';
import { copyHeadingsIntoRows, isRoleLabel } from './headings.ts';
import { isSentence, plainLine } from './list-notes.ts';
import { isBareRole, placeFields, type TableField } from './words.ts';

/** A Markdown table: its header and rows, and the last heading or short line above it. */
interface MarkdownTable {
  readonly text: string;
  readonly heading: string;
}

/** A table of a page, with the `heading` of its `MarkdownTable`. */
export type HeadedTable = Table & { readonly heading: string };

/** The Markdown tables in `page`, recognised by a second line like `|---|`. */
export function markdownTables(page: string): MarkdownTable[] {
  const blocks = [{ above: '', lines: [] as string[] }];
  for (const line of page.split(/\r\n?|\n/)) {
    const { above, lines } = blocks.at(-1)!;
    if (line.includes('|')) lines.push(line);
    // An empty line does not end the table, because copied text can have one after each row.
    else if (line.trim() !== '') {
      const isRemark =
        isSentence(line) || /\d\.\d/.test(line) || (above.startsWith('#') && lines.length === 0);
      blocks.push({ above: isRemark && !line.startsWith('#') ? above : line, lines: [] });
    }
  }
  return blocks.flatMap(({ above, lines }) => {
    const heading = plainLine(above).replace(/[:：]$/, '');
    const starts = lines.flatMap((_line, at) => (isDelimiterRow(lines[at + 1] ?? '') ? [at] : []));
    return starts.map((start, at) => ({
      text: lines
        .slice(start, starts[at + 1])
        .toSpliced(1, 1)
        .join('\n'),
      heading,
    }));
  });
}

function isDelimiterRow(line: string): boolean {
  return line.includes('-') && /^[-:|\s]+$/.test(line);
}

/** Counts the lines that have a `|` and an IPv4 address. */
export function countAddressRows(text: string): number {
  return text
    .split(/\r\n?|\n/)
    .filter((line) => line.includes('|') && /\d(?:\.\d{1,3}){3}/.test(line)).length;
}

/** Whether a table lists hosts, and not versions or networks. */
export function isTableOfHosts({ rows, fields }: Table): boolean {
  const hasValidColumn = (field: 'name' | 'role' | 'address'): boolean =>
    mostCellsFitField(rows, fields.indexOf(field), field);
  return hasValidColumn('address') || (hasValidColumn('name') && hasValidColumn('role'));
}

function countMasters({ rows, fields }: Table): number {
  const column = fields.indexOf(fields.includes('role') ? 'role' : 'name');
  return rows.filter((row) => hasMasterRole(row[column] ?? '')).length;
}

const hasMasters = (table: Table): boolean => countMasters(table) > 0;

/**
 * The rows of `tables` as one table. Their headings become the location if several tables have
 * masters, and otherwise an unused column, about which the user is asked. Undefined if they may be
 * two clusters, or two plans for one.
 */
export function joinPageTables(all: readonly HeadedTable[]): Table | undefined {
  const statesMasters = all.some((each) => each.fields.includes('role') && hasMasters(each));
  const skipped = statesMasters ? all.filter(hasOnlyRoleWordsAsMasters) : [];
  const joined = joinHostTables(all.filter((each) => !skipped.includes(each)));
  return joined && skipped.length > 0
    ? { ...joined, unread: [...(joined.unread ?? []), ...skipped.flatMap(namesInTable)] }
    : joined;
}

const namesInTable = ({ rows, fields }: Table): string[] =>
  rows.map((row) => row[fields.indexOf('name')] ?? '');

/**
 * Whether a table has no roles, and its only masters are names such as `apiserver`. Next to a table
 * of masters, it may list VIPs or DNS names.
 */
function hasOnlyRoleWordsAsMasters(table: Table): boolean {
  const names = table.fields.includes('role') ? [] : namesInTable(table).filter(hasMasterRole);
  return names.length > 0 && names.every(isBareRole);
}

function joinHostTables(tables: readonly HeadedTable[]): Table | undefined {
  const joined = joinTables(tables);
  const headings = tables.flatMap(({ rows, heading }) => rows.map(() => heading));
  if (tables.filter(hasMasters).length > 1) {
    const whole = copyHeadingsIntoRows(
      joined,
      headings.map((each) => (each ? [each] : [])),
    );
    return areSitesOfOneCluster(tables, whole) ? whole : undefined;
  }
  if (new Set(headings).size < 2 || tables.some(({ heading }) => isRoleLabel(heading)))
    return joined;
  return {
    ...joined,
    rows: joined.rows.map((row, at) => [...row, headings[at]!]),
    heads: [...joined.heads!, 'heading'],
    fields: [...joined.fields, null],
  };
}

/**
 * Whether `tables` are the sites of one cluster: they have different hosts, and only together do
 * they have three masters.
 * @param whole all their rows, with the heading above each table as its location
 */
function areSitesOfOneCluster(tables: readonly Table[], whole: Table): boolean {
  const names = whole.rows.map((row) => row[whole.fields.indexOf('name')]);
  return (
    tables.every((each) => countMasters(each) < 3) &&
    countMasters(whole) > 2 &&
    new Set(names).size === names.length &&
    placeFields.some((field) => whole.fields.includes(field) && !tables[0]?.fields.includes(field))
  );
}

/** Joins the rows of `tables`. Columns are matched by their field, or else by their header. */
function joinTables(tables: readonly Table[]): Table {
  const keysOf = ({ fields, heads }: Table): string[] =>
    fields.map(
      (field, at) =>
        field ?? (heads?.[at] && heads.indexOf(heads[at]) === at ? `#${heads[at]}` : String(at)),
    );
  const columns = new Map<string, { field: TableField | null; head: string }>();
  for (const table of tables)
    for (const [at, key] of keysOf(table).entries())
      if (!columns.has(key))
        columns.set(key, { field: table.fields[at] ?? null, head: table.heads?.[at] ?? '' });
  const rows = tables.flatMap((table, position) => {
    const own = keysOf(table);
    // Uses the name as the role, because an empty cell would inherit the role from the previous
    // table.
    const usesName = position > 0 && !own.includes('role');
    const sources = [...columns.keys()].map((key) =>
      own.indexOf(key === 'role' && usesName ? 'name' : key),
    );
    return table.rows.map((row) => sources.map((at) => row[at] ?? ''));
  });
  const unread = tables.flatMap((table) => table.unread ?? []);
  return {
    ...tables[0],
    rows,
    writtenRows: tables.flatMap(({ writtenRows = [] }) => writtenRows),
    heads: Array.from(columns.values(), ({ head }) => head),
    fields: Array.from(columns.values(), ({ field }) => field),
    ...(unread.length > 0 && { unread }),
  };
}
