import { addressesInCell } from '../../design/commands/series/cell-addresses.ts';
import { readTable } from '../../design/lists/read-table.ts';
import type { TableField } from '../../design/lists/words.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import { locationKey } from '../../design/model/wording/location-name.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import {
  mostGoalHosts,
  mostGoalZones,
  defaultGoalZoneName,
  type ExistingHost,
  type Goal,
} from './goal.ts';

const texts = localizedTexts({
  noNames: 'No column with hostnames was found. Paste one host per line: name, address, zone.',
  zones: 'The list has {count} zones. The limit is {limit}.',
});

export type PastedHosts =
  | { readonly ok: true; readonly goal: Goal }
  | { readonly ok: false; readonly message: Message };

/**
 * Returns the goal with its zones and hosts taken from a pasted list: copied cells, CSV, a hosts
 * file or just names. Without a zone column, all hosts are in one zone.
 */
export function withPastedHosts(goal: Goal, text: string): PastedHosts {
  const reading = readTable(text);
  if (!reading.ok) return reading;
  const { rows, fields } = reading.table;
  if (!fields.includes('name')) return { ok: false, message: message(texts.noNames) };
  const byZone = new Map<string, Map<string, ExistingHost>>();
  const spellings = new Map<string, string>();
  for (const row of rows) {
    const cell = (field: TableField): string => row[fields.indexOf(field)]?.trim() ?? '';
    const name = cell('host') || cell('name');
    if (name === '') continue;
    const written = cell(goal.kind) || cell('zone') || cell('rack') || cell('region');
    const zone = spellings.get(locationKey(written)) ?? written;
    spellings.set(locationKey(written), zone);
    const addresses = addressesInCell(cell('address')).flatMap((part) => canonicalIp(part) ?? []);
    const there = byZone.get(zone) ?? new Map<string, ExistingHost>();
    byZone.set(zone, there.set(name, there.get(name) ?? { name, addresses }));
  }
  if (byZone.size > mostGoalZones) {
    const data = { count: byZone.size, limit: mostGoalZones };
    return { ok: false, message: message(texts.zones, data) };
  }
  const zones = Array.from(byZone, ([name, hosts], at) => ({
    name: name || defaultGoalZoneName(goal.kind, at),
    room: Math.min(mostGoalHosts, hosts.size),
    hosts: [...hosts.values()],
  }));
  if (zones.length === 0) return { ok: false, message: message(texts.noNames) };
  return { ok: true, goal: { ...goal, zones } };
}
