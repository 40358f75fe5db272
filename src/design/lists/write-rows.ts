import { virtualIps, vipHostsOf } from '../graph/virtual-ips.ts';
import { confirmedAddressesOf, isPlaceholder } from '../model/provenance/placeholders.ts';
import { domainChain, type TopologyIndex } from '../graph/topology-index.ts';
import { hasAddress, isOutsideBalancer } from '../model/schema/endpoint-traits.ts';
import type { Host, ComponentKind } from '../model/topology.ts';
import { exportedTableFields, placeFields, type TableField } from './words.ts';
import { isLocation } from '../model/storage.ts';

/**
 * Returns elements as tab-separated rows for a spreadsheet, below a header row. Only failure
 * domains, hosts, components and endpoints are included.
 */
export function elementsToTsv(index: TopologyIndex, ids: readonly string[]): string {
  const holders = new Set(virtualIps(index).flatMap((vip) => vipHostsOf(index, vip)));
  const rows = ids.flatMap((id) => tableRowOfElement(index, id, holders) ?? []);
  const fields = exportedTableFields((field) => rows.some((row) => row[field] !== undefined));
  return cellsToTsv([fields, ...rows.map((row) => fields.map((field) => row[field] ?? ''))]);
}

/** Joins cells into tab-separated lines, the clipboard format of spreadsheets. */
export function cellsToTsv(rows: readonly (readonly string[])[]): string {
  return rows.map((row) => row.map(escapeTsvCell).join('\t')).join('\n');
}

type Row = Partial<Record<TableField, string>>;

function tableRowOfElement(
  index: TopologyIndex,
  id: string,
  holders: ReadonlySet<Host>,
): Row | undefined {
  const domain = index.domains.get(id);
  // A row with the role “storage” would be read as a host.
  if (domain !== undefined && isLocation(domain)) {
    return { name: domain.name, role: domain.kind, ...locationCells(index, domain.parent) };
  }
  const endpoint = index.endpoints.get(id);
  if (endpoint !== undefined) {
    return {
      name: endpoint.name,
      role: endpoint.kind,
      ...(hasAddress(endpoint) && { address: confirmedAddressesOf(endpoint).join() }),
      ...(isOutsideBalancer(endpoint) && { port: String(endpoint.port) }),
    };
  }
  const component = index.components.get(id);
  const host = index.hosts.get(component?.host ?? id);
  if (host === undefined) return undefined;
  // An empty cell below a storage could be a merged one.
  const storage =
    index.domains.get(host.storage ?? '')?.name ?? (index.hostsOn.size > 0 ? 'local' : undefined);
  // Omits placeholders, because a spreadsheet could not mark them.
  const at: Row = {
    address: confirmedAddressesOf(host).join(', '),
    ...(holders.has(host) && {
      interface: isPlaceholder(host, host.interface) ? '' : host.interface,
    }),
    ...locationCells(index, host.failureDomain),
    ...(storage !== undefined && { storage }),
  };
  if (component === undefined) {
    const roles = index.componentsOnHost.get(host.id)?.map(({ kind }) => roleOf(kind)) ?? ['host'];
    return { name: host.name, role: roles.join(', '), ...at };
  }
  const { kind } = component;
  return {
    name: component.name,
    role: roleOf(kind),
    host: host.name,
    ...at,
    ...('version' in component && { version: String(component.version ?? '') }),
    ...(kind === 'load-balancer' && { port: String(component.port) }),
  };
}

const roleOf = (kind: ComponentKind): string => (kind === 'control-plane' ? 'master' : kind);

function locationCells(index: TopologyIndex, domain: string | undefined): Row {
  const row: Row = {};
  for (const { kind, name } of domainChain(index, domain)) {
    const field = placeFields.find((each) => each === kind);
    if (field !== undefined) row[field] = name;
  }
  return row;
}

/** Quotes a cell if necessary and prevents a spreadsheet from reading it as a formula. */
function escapeTsvCell(text: string): string {
  const plain = /^[=+\-@]/.test(text) ? `'${text}` : text;
  return /["\t\r\n]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
}
