import { hostnameSlug, roleNameIfNonLatin } from '../../format/slug.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { mainComponentKind } from '../layout/layers.ts';
import { confirmedAddressesOf, hasNoRealAddress } from '../model/provenance/placeholders.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { freeName } from '../model/ids.ts';
import { componentPrefixes } from '../model/wording/kind-names.ts';
import type { Topology, Host } from '../model/topology.ts';
import type { ListRow } from './list-row.ts';
import { isHostRoleCell } from './merged-cells.ts';
import type { RowRole } from './words.ts';

export const rolesByRank = ['control-plane', 'load-balancer', 'etcd', 'worker'] as const;

/** The role by which rows and hosts match. A master that also runs etcd is a master. */
export const mainRoleAmong = (roles: readonly RowRole[]) =>
  rolesByRank.find((kind) => roles.includes(kind));

/** Whether a host has a name of a template, such as `master-1` or `node1`, and no real address. */
export const isPlaceholderHost = (host: Host): boolean =>
  (isGeneratedHostName(host.name) || /^node\d$/.test(host.name)) && hasNoRealAddress(host);

export const isGeneratedHostName = (name: string): boolean =>
  ['host', ...Object.values(componentPrefixes)].includes(name.replace(/-?(?<!\d)\d+$/, ''));

/** The hosts that a row of their role can take: placeholders that none of `rows` names. */
export function freeHostsByRole(design: Topology, rows: readonly ListRow[]) {
  const named = new Set(rows.map(({ host, name }) => (host || name).toLowerCase()));
  const { componentsOnHost } = indexTopology(design);
  return groupBy(
    design.hosts.filter((host) => isPlaceholderHost(host) && !named.has(host.name)),
    ({ id }) => mainComponentKind(componentsOnHost.get(id) ?? []),
  );
}

/**
 * Gives the row of each new host a valid name. Rows with one address and different roles are one
 * host, as `master-1` and `etcd-1` often are.
 */
export function withHostNames(design: Topology, rows: readonly ListRow[]): ListRow[] {
  const hosts = rows.filter(
    ({ roles, host, isUnusable, isIngressAddress }) =>
      !isUnusable && !isIngressAddress && !host && roles.every(isHostRoleCell),
  );
  const used = new Set(rows.map(({ name }) => name));
  const byName = groupBy(design.hosts, ({ name }) => name);
  const real = design.hosts.flatMap((host) => (isPlaceholderHost(host) ? [] : host.name));
  const names = new Map<ListRow, string>();
  for (const same of groupBy(hosts, (row) => row.addresses[0] ?? (row.name || row)).values()) {
    const roles = same.flatMap((row) => row.roles[0] ?? 'host');
    for (const group of new Set(roles).size < roles.length ? same.map((row) => [row]) : [same]) {
      const row = group.find((each) => each.roles.join() !== 'etcd') ?? group[0]!;
      const role = mainRoleAmong(row.roles);
      const prefix = role ? componentPrefixes[role] : 'host';
      const slug = hostnameSlug(roleNameIfNonLatin(row.name, prefix), '');
      const isFree = slug && (slug === row.name.toLowerCase() || !used.has(slug));
      const own =
        byName.get(row.name)?.[0] ??
        (slug
          ? undefined
          : design.hosts.find((host) => confirmedAddressesOf(host).includes(row.addresses[0]!)));
      const name =
        own?.name ?? (isFree ? slug : freeName(slug || prefix, slug ? used : [...used, ...real]));
      used.add(name);
      for (const each of group) names.set(each, name);
    }
  }
  return rows.map((row) => ({ ...row, name: names.get(row) ?? row.name }));
}
