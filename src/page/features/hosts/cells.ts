import type { Command } from '../../../design/commands/command.ts';
import { nestingProblem } from '../../../design/commands/nesting.ts';
import { namesakes } from '../../../design/commands/rename.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { ipFamily } from '../../../design/model/ip.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { isOutsideBalancer } from '../../../design/model/outside-balancer.ts';
import type { Component, Endpoint, Host } from '../../../design/model/topology.ts';
import { partOfRow } from './outline-tree.ts';

/** The columns of the outline, in order. `kind` and `findings` are read-only. */
export const columns = ['name', 'address', 'kind', 'place', 'detail', 'findings'] as const;
export type OutlineColumn = (typeof columns)[number];

const texts = localizedTexts({
  notAddress: '{value} is not an IP address. Write it as 10.0.1.11 or fd00::11.',
  notPort: '{value} is not a port. Enter a whole number from 1 to 65535.',
});

/** How a cell is edited. Undefined if it is read-only. */
export type CellEditor =
  | { readonly type: 'text'; readonly value: string }
  | {
      readonly type: 'place';
      readonly value: string | null;
      readonly places: () => readonly string[];
    };

/** The command for a typed text, or why it is refused. */
export type CellEdit =
  | { readonly ok: true; readonly command: Command }
  | { readonly ok: false; readonly reason: Message };

/** The text of a cell that has its own value. */
export function cellText(index: TopologyIndex, id: string, column: OutlineColumn): string {
  const editor = cellEditor(index, id, column);
  if (editor?.type === 'text') return editor.value;
  if (editor?.type !== 'place' || editor.value === null) return '';
  return (index.domains.get(editor.value) ?? index.hosts.get(editor.value))?.name ?? '';
}

export function cellEditor(
  index: TopologyIndex,
  id: string,
  column: OutlineColumn,
): CellEditor | undefined {
  const text = (value: string): CellEditor => ({ type: 'text', value });
  switch (column) {
    case 'name': {
      const element = index.elements.get(id);
      return element !== undefined && 'name' in element ? text(String(element.name)) : undefined;
    }
    case 'address': {
      const host = index.hosts.get(id);
      if (host !== undefined) return text(host.addresses.join(', '));
      const endpoint = index.endpoints.get(id);
      return endpoint !== undefined && 'address' in endpoint
        ? text(String(endpoint.address))
        : undefined;
    }
    case 'place':
      return placeEditor(index, id);
    case 'detail': {
      const element = withDetail(index, id);
      const detail = element === undefined ? undefined : detailOf(element);
      return detail === undefined ? undefined : text(detail.value);
    }
    default:
      return undefined;
  }
}

function placeEditor(index: TopologyIndex, id: string): CellEditor | undefined {
  const component = index.components.get(id);
  if (component !== undefined) {
    const places = (): string[] => index.topology.hosts.map((host) => host.id);
    return { type: 'place', value: component.host, places };
  }
  const { failureDomains } = index.topology;
  const host = index.hosts.get(id);
  if (host !== undefined) {
    const places = (): string[] => failureDomains.map((domain) => domain.id);
    return { type: 'place', value: host.failureDomain ?? null, places };
  }
  const domain = index.domains.get(id);
  if (domain === undefined) return undefined;
  const fits = (place: string): boolean =>
    place !== id && nestingProblem(index, domain.kind, place) === undefined;
  const places = (): string[] => failureDomains.map((each) => each.id).filter(fits);
  return { type: 'place', value: domain.parent ?? null, places };
}

function withDetail(index: TopologyIndex, id: string): Component | Endpoint | undefined {
  return index.components.get(id) ?? index.endpoints.get(id) ?? partOfRow(index, id);
}

/** The version or port of the kinds that have one. An empty version means that of the cluster. */
export function detailOf(
  element: Component | Endpoint,
): { readonly property: 'version' | 'port'; readonly value: string } | undefined {
  switch (element.kind) {
    case 'load-balancer':
    case 'cloud-lb':
    case 'external-lb':
    case 'node-proxy':
      return { property: 'port', value: String(element.port) };
    case 'control-plane':
    case 'worker':
      return { property: 'version', value: element.version ?? '' };
    default:
      return undefined;
  }
}

/** Returns the command that writes a text into a cell. */
export function writeCell(
  index: TopologyIndex,
  id: string,
  column: OutlineColumn,
  typed: string,
): CellEdit | undefined {
  const text = typed.trim();
  if (column === 'name')
    return accepted({ type: 'rename', id, name: text, also: namesakes(index, id) });
  if (column === 'address') return writeAddress(index, id, text);
  if (column !== 'detail') return undefined;
  const element = withDetail(index, id);
  const detail = element === undefined ? undefined : detailOf(element);
  if (element === undefined || detail === undefined) return undefined;
  const collection = index.components.has(element.id) ? 'components' : 'endpoints';
  if (detail.property === 'version') {
    const version = text === '' ? undefined : text;
    return accepted({ type: 'update-element', collection, id: element.id, patch: { version } });
  }
  const port = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  return port < 1 || port > 65_535
    ? { ok: false, reason: message(texts.notPort, { value: text }) }
    : accepted({ type: 'update-element', collection, id: element.id, patch: { port } });
}

function writeAddress(index: TopologyIndex, id: string, text: string): CellEdit | undefined {
  const addresses = text.split(/[\s,;，；、]+/).filter((part) => part !== '');
  const endpoint = index.endpoints.get(id);
  // A load balancer outside can have a name as its address.
  const wrong =
    endpoint !== undefined && isOutsideBalancer(endpoint)
      ? undefined
      : addresses.find((address) => ipFamily(address) === undefined);
  if (wrong !== undefined)
    return { ok: false, reason: message(texts.notAddress, { value: wrong }) };
  if (endpoint !== undefined) {
    if (addresses.length > 1) {
      return { ok: false, reason: message(texts.notAddress, { value: text }) };
    }
    const patch = { address: addresses[0] ?? '' };
    return accepted({ type: 'update-element', collection: 'endpoints', id, patch });
  }
  const host: Host | undefined = index.hosts.get(id);
  return host === undefined
    ? undefined
    : accepted({ type: 'update-element', collection: 'hosts', id, patch: { addresses } });
}

function accepted(command: Command): CellEdit {
  return { ok: true, command };
}
