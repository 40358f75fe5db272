import { domainOfKind, indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { holdersOf, virtualIps } from '../../graph/virtual-ips.ts';
import { tierOf } from '../../layout/layout-topology.ts';
import { blankTopology } from '../../model/blank-topology.ts';
import { cidrContains } from '../../model/ip.ts';
import { isSameLocation } from '../../model/location-name.ts';
import { localizedTexts, message } from '../../model/message.ts';
import { componentKinds, type Host, type Topology } from '../../model/topology.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { commandLabel } from '../describe-command.ts';
import { componentPrefixes } from '../names.ts';
import { componentsNamedAfterHost } from '../rename.ts';
import type { TablePlan } from './plan-table.ts';
import { readRoles } from './words.ts';

const texts = localizedTexts({ label: 'Name {count} {count|host|hosts}' });

/** The rows of a list as the hosts of a design, instead of in addition to them. */
export interface Naming {
  readonly plan: TablePlan;
  /** Hosts for which the list has no row, although it has others of their layer. */
  readonly removed: readonly string[];
  /** Whether the design still has generated names, and the list has its masters. */
  readonly isLikely: boolean;
}

type Layer = ReturnType<typeof tierOf>;

/** A list without any roles fills the layers in this order. */
const layers: readonly Layer[] = ['control-plane', 'load-balancer', 'etcd', 'worker', 'empty'];

/**
 * Gives the hosts of a design the names, addresses and zones of a list. Links and settings stay.
 * Undefined if no host would get another name.
 * @param planOn plans the rows of the list on a design
 */
export function planNaming(
  topology: Topology,
  planOn: (topology: Topology) => TablePlan,
): Naming | undefined {
  if (topology.hosts.length === 0) return undefined;
  const alone = planOn(blankTopology());
  const listed = alone.command && applied(blankTopology(), [alone.command]);
  if (listed === undefined) return undefined;
  const [ours, theirs] = [indexTopology(topology), indexTopology(listed)];
  const zones = pairZones(ours, theirs);
  const { pairs, surplus } = pairHosts(ours, theirs, zones);
  if (pairs.size === 0) return undefined;

  const renames = new Map<string, Command>();
  for (const [{ name }, { id }] of pairs) {
    renames.set(name, { type: 'rename', id, name, also: componentsNamedAfterHost(ours, id) });
  }
  const before: Command[] = [
    ...(surplus.length > 0 ? [{ type: 'remove', ids: surplus.map(({ id }) => id) } as const] : []),
    ...Array.from(zones, ([name, id]): Command => ({ type: 'rename', id, name })),
    ...renames.values(),
    ...renameEndpoints(topology, listed),
  ];
  const named = applied(topology, before);
  if (named === undefined) return undefined;
  const plan = planOn(named);
  const steps = plan.command === undefined ? [] : [plan.command];
  const after = applied(named, steps);
  if (after === undefined || plan.problem !== undefined) return undefined;

  const rows = plan.rows.map((row, at) => {
    const own = (alone.rows[at]?.commands ?? []).flatMap(({ command }) =>
      command.type === 'add-host' ? (renames.get(command.name ?? '') ?? []) : [],
    );
    if (own.length === 0) return row;
    const said = own.map((command) => ({ command, label: commandLabel(topology, command) }));
    return { ...row, change: 'change' as const, commands: [...said, ...row.commands] };
  });
  const label = message(texts.label, { count: pairs.size });
  const commands = [...before, ...steps, ...leftovers(ours, indexTopology(after))];
  const taken = [...pairs.values()];
  return {
    plan: { ...plan, rows, command: { type: 'batch', label, commands } },
    removed: surplus.map(({ name }) => name),
    isLikely:
      topology.hosts.every(({ name }) => isGenerated(name)) &&
      taken.some((host) => layerOf(ours, host) === 'control-plane') &&
      pairs.size * 2 > surplus.length &&
      !listed.hosts.every(({ name }) => isGenerated(name)),
  };
}

function applied(topology: Topology, commands: readonly Command[]): Topology | undefined {
  if (commands.length === 0) return topology;
  const label = message(texts.label, { count: 0 });
  const result = applyCommand(topology, { type: 'batch', label, commands });
  return result.ok ? result.topology : undefined;
}

function isGenerated(name: string): boolean {
  return ['host', ...Object.values(componentPrefixes)].includes(name.replace(/-?(?<!\d)\d+$/, ''));
}

function layerOf({ componentsOnHost }: TopologyIndex, { id }: Host): Layer {
  return tierOf(componentsOnHost.get(id) ?? []);
}

/** The role that a name such as `fra-cp-01` contains. */
function layerInName(name: string): Layer {
  const roles = name.split(/[^\p{L}]+/u).flatMap((word) => {
    const reading = readRoles(word);
    return reading.ok ? reading.roles : [];
  });
  return componentKinds.find((kind) => roles.includes(kind)) ?? 'empty';
}

/** The id of the design's zone that takes each new zone name of the list, the fullest first. */
function pairZones(ours: TopologyIndex, theirs: TopologyIndex): ReadonlyMap<string, string> {
  const zonesOf = (index: TopologyIndex, other: TopologyIndex) => {
    const sizes = new Map<string | undefined, number>();
    for (const host of index.topology.hosts) {
      const id = domainOfKind(index, host, 'zone')?.id;
      sizes.set(id, (sizes.get(id) ?? 0) + 1);
    }
    const known = other.topology.failureDomains;
    return index.topology.failureDomains
      .filter(
        ({ kind, name }) =>
          kind === 'zone' && !known.some((each) => isSameLocation(each.name, name)),
      )
      .toSorted((a, b) => (sizes.get(b.id) ?? 0) - (sizes.get(a.id) ?? 0));
  };
  const free = zonesOf(ours, theirs);
  return new Map(
    zonesOf(theirs, ours).flatMap(({ name }, at) => {
      const id = free[at]?.id;
      return id === undefined ? [] : [[name, id] as const];
    }),
  );
}

/** For each new name of the list a host of the same layer, if possible in the same zone. */
function pairHosts(
  ours: TopologyIndex,
  theirs: TopologyIndex,
  zones: ReadonlyMap<string, string>,
): { readonly pairs: ReadonlyMap<Host, Host>; readonly surplus: readonly Host[] } {
  const only = ({ topology }: TopologyIndex, other: TopologyIndex): Host[] => {
    const names = new Set(other.topology.hosts.map(({ name }) => name.toLowerCase()));
    return topology.hosts.filter(({ name }) => !names.has(name.toLowerCase()));
  };
  const rank = (host: Host): number => layers.indexOf(layerOf(ours, host));
  const free = new Set(only(ours, theirs).toSorted((a, b) => rank(a) - rank(b)));
  const wanted = new Map(
    only(theirs, ours).map((host) => {
      const layer = layerOf(theirs, host);
      return [host, layer === 'empty' ? layerInName(host.name) : layer] as const;
    }),
  );
  const listedLayers = new Set(wanted.values());
  const hasRoles = [...listedLayers].some((layer) => layer !== 'empty');
  const pairs = new Map<Host, Host>();
  for (const inZone of [true, false]) {
    for (const [host, layer] of wanted) {
      if (pairs.has(host)) continue;
      const name = domainOfKind(theirs, host, 'zone')?.name ?? '';
      const fits = (own: Host): boolean => {
        if (!hasRoles) return true;
        if (layerOf(ours, own) !== layer) return false;
        const zone = domainOfKind(ours, own, 'zone');
        return !inZone || zone?.id === zones.get(name) || isSameLocation(zone?.name ?? '', name);
      };
      for (const own of free) {
        if (!fits(own)) continue;
        free.delete(own);
        pairs.set(host, own);
        break;
      }
    }
  }
  const surplus = [...free].filter((host) => hasRoles && listedLayers.has(layerOf(ours, host)));
  return { pairs, surplus };
}

/** The only VIP of the list is the only VIP of the design, and so for each kind. */
function renameEndpoints(ours: Topology, theirs: Topology): Command[] {
  return theirs.endpoints.flatMap(({ kind, name }): Command[] => {
    const [own, ...more] = ours.endpoints.filter((each) => each.kind === kind);
    const isOnly = theirs.endpoints.filter((each) => each.kind === kind).length === 1;
    return own !== undefined && more.length === 0 && isOnly
      ? [{ type: 'rename', id: own.id, name }]
      : [];
  });
}

/**
 * Removes what belonged to the old hosts: zones and subnets that are empty now, and the address of a
 * VIP in a subnet that its hosts have left. The list does not say the new one.
 */
function leftovers(before: TopologyIndex, after: TopologyIndex): Command[] {
  const { hostSubnets } = after.topology.network;
  const isIn = (cidr: string, hosts: readonly Host[]): boolean =>
    hosts.some(({ addresses }) => addresses.some((address) => cidrContains(cidr, address)));
  const emptied = after.topology.failureDomains.filter(
    ({ id }) => before.hostsIn.has(id) && !after.hostsIn.has(id) && !after.domainsIn.has(id),
  );
  const kept = hostSubnets.filter(
    ({ cidr }) => isIn(cidr, after.topology.hosts) || !isIn(cidr, before.topology.hosts),
  );
  const stranded = virtualIps(after).filter((vip) =>
    hostSubnets.some(
      ({ cidr }) => cidrContains(cidr, vip.address) && !isIn(cidr, holdersOf(after, vip)),
    ),
  );
  const commands = stranded.map(({ id }): Command => ({
    type: 'update-element',
    collection: 'endpoints',
    id,
    patch: { address: '' },
  }));
  if (kept.length < hostSubnets.length) {
    commands.push({ type: 'update-settings', part: 'network', patch: { hostSubnets: kept } });
  }
  if (emptied.length > 0) commands.push({ type: 'remove', ids: emptied.map(({ id }) => id) });
  return commands;
}
