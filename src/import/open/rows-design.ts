import type { ColumnFields } from '../../design/commands/table/column-fields.ts';
import type { PlannedRow } from '../../design/commands/table/plan-table.ts';
import { ownFields } from '../../design/commands/table/words.ts';
import { writeCells } from '../../design/commands/table/write-rows.ts';
import { hasAddress } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';
import { importClusters } from '../configs/read-configs.ts';

/**
 * Reads pasted rows as their file would be read, with the columns that the user has chosen. If the
 * reader of files would miss something that the preview shows, the edits of the rows count.
 * Undefined if the rows have no master.
 * @param planned the rows as the preview shows them
 * @param pasted the design that the edits of these rows make
 */
export async function designOfRows(
  rows: readonly (readonly string[])[],
  fields: ColumnFields,
  planned: readonly PlannedRow[],
  pasted: Topology,
): Promise<Topology | undefined> {
  const heads = ownFields((field) => fields.includes(field));
  const taken = rows.flatMap((row, at) => {
    const { change, above } = planned[at] ?? {};
    const cells = heads.map((field) => above?.[field] ?? row[fields.indexOf(field)] ?? '');
    return change === 'wrong' ? [] : [cells];
  });
  const text = `${writeCells([heads, ...taken])}\n`;
  const [{ result }, second] = await importClusters([{ file: 'rows', text }], 'table');
  const edited = hasMaster(pasted) ? pasted : undefined;
  if (!result.ok || second !== undefined) return edited;
  const { leftOut = [], ...checks } = result.design.topology.checks;
  const topology = { ...result.design.topology, checks };
  const hasPorts = rows.some((row) => row[fields.indexOf('port')]);
  const has = new Set(factsOf(topology, hasPorts));
  const isWhole =
    topology.hosts.length === pasted.hosts.length &&
    // `markUnusedParts` lists empty roles.
    leftOut.every(({ kind }) => kind === 'empty-role') &&
    factsOf(pasted, hasPorts).every((fact) => has.has(fact));
  return hasMaster(topology) && isWhole ? topology : edited;
}

function hasMaster({ components }: Topology): boolean {
  return components.some(({ kind }) => kind === 'control-plane');
}

/** What rows can state. An import writes the names of hosts in lower case. */
function factsOf(design: Topology, hasPorts: boolean): string[] {
  const { hosts, components, endpoints, failureDomains } = design;
  const names = new Map([...hosts, ...failureDomains].map(({ id, name }) => [id, name]));
  return [
    ...failureDomains.map(({ kind, name }) => [kind, name]),
    ...hosts.map((host) => [
      host.name,
      host.addresses,
      host.interface,
      names.get(host.failureDomain ?? ''),
    ]),
    ...components.map((each) => [
      names.get(each.host),
      each.kind,
      hasPorts && 'port' in each && each.port,
    ]),
    ...endpoints.map((each) => [hasAddress(each) ? each.address : each.kind]),
  ].map((parts) => JSON.stringify(parts).toLowerCase());
}
