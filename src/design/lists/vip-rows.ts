import { ipFamily } from '../model/network/ip.ts';
import { addressesInCell } from '../commands/series/cell-addresses.ts';
import type { Table } from './column-fields.ts';
import { hasCells } from './list-notes.ts';
import { knownRolesIn } from './words.ts';

/** Adds a row for each of `vips`, and for each VIP that is mentioned in a host's cells. */
export const withVipRows = (table: Table, vips: readonly StatedVip[]): Table =>
  withKubeVipRow(withMentionedVipRows(table, vips));

export type StatedVip = readonly [
  address: string,
  role: 'VIP' | 'kube-vip',
  dnsName?: string | undefined,
];

const vipWords = /\bvip\b|(?:floating|virtu\w{1,6}) ip\b/i;

const addressWordIndex = (line = ''): number =>
  line.split(/\s+/).findIndex((word) => ipFamily(word));

/** Parses the VIP from a line above or below a table, such as `API VIP: 10.0.0.10 (kube-vip)`. */
export function vipInLine(
  line: string,
  at: number,
  lines: readonly string[],
): StatedVip | undefined {
  const [, label, gap, address = '', program] =
    /^([\p{L}\d -]{3,40})((?:[:：]|(?<= )=) {0,9}|(?<=\bvip) )([\da-f.:]{3,45}?)(?:(?<=\.\d{1,3}):6443)?(?: \((kube-vip|keepalived)\)|(?<=^api vip.{1,60}) \([^()]{1,40}\))?[\s,;]*$/iu.exec(
      line.replace(/[*`]|^The |\.\s?$/g, '').replace(' is ', ': '),
    ) ?? [];
  const isVip =
    knownRolesIn(label).some((role) => role.endsWith('vip')) ||
    (program && /\bapi\b/i.test(label ?? ''));
  if (!isVip || !ipFamily(address)) return vipInSentence(line, lines);
  // Skips a line like `api vip 10.0.0.10` next to `cp1 master 10.0.0.1`, because it is an ordinary
  // table row.
  const isRow = [lines[at - 1], lines[at + 1]]
    .map(addressWordIndex)
    .includes(addressWordIndex(line));
  // With only two words, it means the same either way.
  if (gap === ' ' && !program && isRow && label?.includes(' ')) return undefined;
  return [address, knownRolesIn(program ?? label).includes('kube-vip') ? 'kube-vip' : 'VIP'];
}

/**
 * The VIP in a line of any other wording or language, such as “kube-vip on 10.0.0.10”. The line must
 * also name the API or the program, because a VIP can belong to another service.
 */
function vipInSentence(line: string, lines: readonly string[]): StatedVip | undefined {
  if (!vipWords.test(line) || !/\bapi\b|keepalived|kube-vip/i.test(line)) return undefined;
  const [address = '', second] = line.match(/\d{1,3}(?:\.\d{1,3}){3}/g) ?? [];
  // A row begins with a name and an address, or has a numbered name such as `lb1`.
  const isRow =
    hasCells(line) ||
    /^\W{0,9}(?:\w\S{0,63} )?\d{1,3}\.|^\S+,|[a-z]-?\d+\b/i.test(line.replace(/k\ds/g, ''));
  const isDoubtful = /^\s*#|[={}]|ingress|\b(?:old|not?)\b/i.test(line);
  if (second || isRow || isDoubtful || !ipFamily(address)) return undefined;
  // “kube-vip on 10.0.0.1” can also name the host that runs it.
  const listed = lines.filter(
    (each) => each.includes(address) && each.split(/[^\d.]+/).includes(address),
  );
  if (listed.some((each) => each !== line)) return undefined;
  const dnsName = line
    .split(/[^\w.-]+/)
    .find((word) => /^[a-z][\w-]+(?:\.[a-z][\w-]+)+$/.test(word));
  return [address, /kube-vip/i.test(line) ? 'kube-vip' : 'VIP', dnsName];
}

/**
 * If all masters have a role like “master + kube-vip”, moves “kube-vip” to the API endpoint's row,
 * which is added if missing.
 */
function withKubeVipRow(table: Table): Table {
  const { fields } = table;
  const role = fields.indexOf('role');
  const hasRole = (row: readonly string[], word: string): boolean =>
    knownRolesIn(row[role]).some((each) => each === word);
  const runsKubeVip = (row: readonly string[]) =>
    hasRole(row, 'kube-vip') && hasRole(row, 'control-plane');
  const masters = table.rows.filter((row) => hasRole(row, 'control-plane'));
  // Changes nothing unless all masters run kube-vip. A kube-vip row applies to all masters, and
  // would overstate the redundancy.
  if (masters.length === 0 || !masters.every(runsKubeVip)) return table;
  const rows = withApiVipFirst(table).rows.map((row) => {
    const others = knownRolesIn(row[role]).filter((each) => each !== 'kube-vip');
    return runsKubeVip(row) ? row.with(role, others.join(', ')) : row;
  });
  const at = rows.findIndex((row) => hasRole(row, 'vip') || hasRole(row, 'kube-vip'));
  const vip = rows[at] ?? fields.map((field) => (field === 'name' ? 'api-vip' : ''));
  return {
    ...table,
    rows: rows.toSpliced(at < 0 ? rows.length : at, 1, vip.with(role, 'kube-vip')),
  };
}

const markedVip = /(?<![\d.])(\d{1,3}(?:\.\d{1,3}){3}) ?\( ?(?:vip|虚拟 ?ip) ?\)/i;

/**
 * Corrects a role cell. A row named “VIP” without a role gets the role VIP. “master + VIP” loses
 * it, because the row's address is the master's.
 */
function correctVipRole(name = '', role = ''): string {
  const roles = knownRolesIn(role);
  if (roles.length === 0 && vipWords.exec(role)?.[0] === role) return 'VIP';
  if (roles.length === 0) return knownRolesIn(name).includes('vip') ? 'VIP' : role;
  const isHolder = roles.includes('vip') && roles.includes('control-plane');
  return isHolder ? roles.filter((each) => each !== 'vip').join(', ') : role;
}

/** Moves each VIP in a remark such as `active; VIP 10.0.0.10` to `vips`, and returns the rest. */
function takeVipsFromRemark(remark: string, vips: Map<string, StatedVip[1]>): string {
  return remark.replace(/[,;]?([^,;]+)/g, (whole, part: string) => {
    const vip = vipInLine(part.trim(), 0, []);
    if (vip !== undefined && !vips.has(vip[0])) vips.set(vip[0], vip[1]);
    return vip === undefined ? whole : '';
  });
}

/**
 * Adds a VIP row for each of `vips` and for each address like `10.0.0.10 (VIP)` in a host's cell. A
 * row that is named “VIP” gets that role.
 */
function withMentionedVipRows(table: Table, vips: readonly StatedVip[]): Table {
  const [name = -1, role = -1, address = -1] = (['name', 'role', 'address'] as const).map((field) =>
    table.fields.indexOf(field),
  );
  const dnsNames = new Map(vips.flatMap(([vip, , dnsName]) => (dnsName ? [[vip, dnsName]] : [])));
  const missing = address < 0 ? 'address' : role < 0 && dnsNames.size > 0 ? 'role' : undefined;
  if (missing && vips.length > 0 && name >= 0) {
    const { rows, heads, fields } = table;
    const wider = { rows: rows.map((row) => [...row, '']), heads: heads && [...heads, missing] };
    return withMentionedVipRows({ ...table, ...wider, fields: [...fields, missing] }, vips);
  }
  if (address < 0) return table;
  const beside = new Map(vips.map(([vip, word]) => [vip, word]));
  // Without a role column, synonyms of VIP are renamed to “VIP”, because only that word is
  // recognised in names.
  const isVip = (cell = ''): boolean => !/vip/i.test(cell) && knownRolesIn(cell).includes('vip');
  const rows = table.rows.map((given) => {
    const roleWords = role < 0 ? (given[name] ?? '').split(/[._-]/) : [given[role]];
    const canHold = roleWords
      .flatMap((word) => knownRolesIn(word))
      .some((each) => each === 'load-balancer' || each === 'control-plane');
    const rest = given.map((cell, at) =>
      canHold && table.fields[at] === null ? takeVipsFromRemark(cell, beside) : cell,
    );
    if (role < 0) return isVip(given[name]) ? rest.with(name, 'VIP') : rest;
    const row = rest.with(role, correctVipRole(given[name], given[role]));
    const cell = (row[address] ?? '').normalize('NFKC');
    const vip = markedVip.exec(cell)?.[1];
    if (vip === undefined) return row;
    if (knownRolesIn(row[role]).includes('vip')) return row.with(address, vip);
    const own = addressesInCell(cell.replace(markedVip, ''));
    if (own.length === 0) return row;
    if (!beside.has(vip)) beside.set(vip, 'VIP');
    return row.with(address, own.join(', '));
  });
  for (const row of rows) beside.delete(row[address] ?? '');
  const added = [...beside].map(([vip, word]) =>
    table.fields.map((_field, at) =>
      at === address
        ? vip
        : at === role
          ? word
          : at === name
            ? (dnsNames.get(vip) ?? (role < 0 ? word : 'VIP'))
            : '',
    ),
  );
  return { ...table, rows: [...rows, ...added] };
}

/**
 * Sorts the VIP rows so that the API's is first and the ingress's last, because clients use a
 * design's first endpoint.
 */
export function withApiVipFirst(table: Table): Table {
  const [name, role] = [table.fields.indexOf('name'), table.fields.indexOf('role')];
  const vips = table.rows.filter((row) =>
    /vip|virtual|虚拟 ?ip/i.test(row[role] ?? row[name] ?? ''),
  );
  const rank = (row: readonly string[]): number =>
    Number(/ingress/i.test(row.join())) - Number(/api/i.test(row.join()));
  const sorted = vips.toSorted((one, other) => rank(one) - rank(other));
  return { ...table, rows: table.rows.map((row) => sorted[vips.indexOf(row)] ?? row) };
}
