import type { Command } from '../../../design/commands/command.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { moveTo } from '../../../design/commands/move-into.ts';
import type { OutlineNode } from './outline-tree.ts';
import type { TreeRow } from '../../ui/tree-model.ts';

export type MoveKey = 'ArrowUp' | 'ArrowDown' | 'ArrowLeft' | 'ArrowRight';

/**
 * Returns the command for Alt+Shift+arrow on a row. Undefined if the row cannot move there.
 * - Up and Down change the order among siblings of the same kind.
 * - Left moves the row out of its parent, Right into the previous sibling.
 * - Components on a host have no order, so Up and Down move them to the previous or next host.
 */
export function moveByKey(
  index: TopologyIndex,
  rows: readonly TreeRow<OutlineNode>[],
  at: number,
  key: MoveKey,
): Command | undefined {
  const row = rows[at];
  if (row === undefined) return undefined;
  const { id } = row.node;
  if (index.components.has(id)) return moveComponent(index, rows, id, key);
  const siblings = rows.filter((other) => other.parent === row.parent);
  const position = siblings.indexOf(row);
  switch (key) {
    case 'ArrowUp':
    case 'ArrowDown': {
      const up = key === 'ArrowUp';
      const next = siblings[position + (up ? -1 : 1)]?.node.id;
      if (next === undefined || !sameList(index, id, next)) return undefined;
      return { type: 'reorder', id, next, side: up ? 'before' : 'after' };
    }
    case 'ArrowLeft': {
      const parent = rows[row.parent]?.node.id;
      if (parent === undefined) return undefined;
      return moveTo(index, id, index.domains.get(parent)?.parent ?? null);
    }
    case 'ArrowRight': {
      const into = siblings.slice(0, position).findLast((other) => index.domains.has(other.node.id))
        ?.node.id;
      return into === undefined ? undefined : moveTo(index, id, into);
    }
  }
}

function moveComponent(
  index: TopologyIndex,
  rows: readonly TreeRow<OutlineNode>[],
  id: string,
  key: MoveKey,
): Command | undefined {
  // In the displayed order, which can differ from the document.
  const hosts = rows.flatMap(({ node }) => index.hosts.get(node.id) ?? []);
  const at = hosts.findIndex((host) => host.id === index.components.get(id)?.host);
  switch (key) {
    case 'ArrowUp':
    case 'ArrowDown': {
      const host = hosts[at + (key === 'ArrowUp' ? -1 : 1)];
      return at < 0 || host === undefined ? undefined : moveTo(index, id, host.id);
    }
    case 'ArrowLeft':
      return moveTo(index, id, hosts[at]?.failureDomain ?? null);
    case 'ArrowRight':
      return undefined;
  }
}

function sameList(index: TopologyIndex, one: string, other: string): boolean {
  return [index.domains, index.hosts, index.endpoints].some(
    (list) => list.has(one) && list.has(other),
  );
}
