import { locationKindOfLabel } from '../../../design/lists/headings.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import type { HostFact } from '../facts.ts';
import { roleOfName } from '../text/role-of-name.ts';
import type { InventoryHost } from './ansible-inventory.ts';
import type { ConfigColumn } from './table-columns.ts';

/**
 * The groups of an inventory that can be locations, as columns. No host is in two groups of one
 * column, so `dc_paris` and `dc_lyon` share one, and `rack_1` gets another.
 * @param others the groups that give no role
 */
export function groupColumns(
  hosts: readonly (readonly [HostFact, InventoryHost])[],
  others: readonly string[],
): ConfigColumn[] {
  const nodes = hosts.filter(([{ roles }]) => /control-plane|worker/.test(roles.join()));
  // A group of all nodes, such as `k8s_cluster`, is the cluster, and `ingress` is a service.
  const parts = others.filter(
    (group) =>
      !/^(?:all|ungrouped)$/.test(group) &&
      roleOfName(group) !== 'other' &&
      (locationKindOfLabel(group) ?? nodes.some(([, { groups }]) => !groups.has(group))),
  );
  // Groups that begin alike come first, so that a group such as `gpu` does not separate them.
  const families = [...groupBy(parts, (group) => /^[a-z]*/i.exec(group)![0]).values()];
  const columns: string[][] = [];
  for (const group of families.toSorted((a, b) => b.length - a.length).flat()) {
    const members = hosts.flatMap(([, { groups }], at) => (groups.has(group) ? at : []));
    const cells = columns.find((each) => members.every((at) => !each[at])) ?? [];
    if (cells.length === 0) columns.push(cells);
    // `masters_paris` and `workers_paris` are one location.
    const name = group
      .split(/[_-]/)
      .filter((word) => !roleOfName(word))
      .join('_');
    for (const at of members) cells[at] = roleOfName(group) ? name : group;
  }
  return columns.map((cells, at) => [at ? `groups-${at + 1}` : 'groups', cells]);
}
