/**
 * Repairs of what makes a host fail with another location: the storage array that holds its disks,
 * and the only uplink of its zone. A loss can have several such causes, and stays fatal until all are
 * gone. So the search judges each candidate without them, and then removes only those that it must.
 */
import { apiComponents, groupByDomain, hostsOf } from '../design/graph/domains.ts';
import { domainOfKind, indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import type { FailureDomain, Host } from '../design/model/topology.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import type { RepairMove } from './moves.ts';
import { compareLexicographically, shortfallOf, type RepairAim } from './shortfall.ts';

const texts = localizedTexts({
  link: 'Add a link from {name} to {others}',
  links: 'Give {names} independent links to the other zones',
  disks: 'Move {names} from {storage} to local disks',
  toLocal: '{names} {count|uses|use} local disks instead of {was}',
  toArray: '{names} {count|uses|use} the {is} storage instead of {was}',
});

/** A zone with only one uplink, or a host of the API with its disks on an array. */
type Dependent = FailureDomain | Host;

const zonesWithOneUplink = ({ topology }: TopologyIndex): FailureDomain[] =>
  topology.failureDomains.filter(({ through }) => through !== undefined);

const apiHostsOnArrays = (index: TopologyIndex): Host[] =>
  index.hostsOn.size === 0
    ? []
    : hostsOf(index, apiComponents(index)).filter(({ storage }) => storage !== undefined);

/** The design in which `freed` have independent links and local disks. */
function withIndependent(index: TopologyIndex, freed: ReadonlySet<Dependent>): TopologyIndex {
  if (freed.size === 0) return index;
  const { topology } = index;
  return indexTopology({
    ...topology,
    failureDomains: topology.failureDomains.map((zone) => {
      const { through: _, ...rest } = zone;
      return freed.has(zone) ? { ...rest, ownLines: true } : zone;
    }),
    hosts: topology.hosts.map((host) => {
      const { storage: _, ...rest } = host;
      return freed.has(host) ? rest : host;
    }),
  });
}

/** The design with independent links between all zones, and local disks for all hosts of the API. */
export const withoutDependencies = memoizeWeak((index: TopologyIndex): TopologyIndex =>
  withIndependent(index, new Set([...zonesWithOneUplink(index), ...apiHostsOnArrays(index)])),
);

/**
 * The steps that bring a design as close to `aim` as {@link withoutDependencies} does: one for the
 * links, and one for each array. None of the zones and hosts in them can be omitted.
 */
export function dependencyMoves(index: TopologyIndex, aim: RepairAim): RepairMove[] {
  const best = shortfallOf(withoutDependencies(index), aim);
  const isEnough = (freed: ReadonlySet<Dependent>): boolean =>
    compareLexicographically(shortfallOf(withIndependent(index, freed), aim), best) <= 0;
  if (withoutDependencies(index) === index || isEnough(new Set())) return [];
  const [zones, hosts] = [zonesWithOneUplink(index), apiHostsOnArrays(index)];
  const isRemote = (host: Host): boolean =>
    domainOfKind(index, host, 'zone') !==
    domainOfKind(index, { failureDomain: host.storage }, 'zone');
  let freed = new Set<Dependent>([...zones, ...hosts]);
  /** Leaves as many of `some` unchanged as possible. Halving saves verdicts, which are slow. */
  const keepUnchanged = (some: readonly Dependent[]): void => {
    if (some.length === 0) return;
    const fewer = new Set([...freed].filter((each) => !some.includes(each)));
    if (fewer.size > 0 && isEnough(fewer)) freed = fewer;
    else if (some.length > 1) {
      keepUnchanged(some.slice(0, some.length >> 1));
      keepUnchanged(some.slice(some.length >> 1));
    }
  };
  // A new link costs most, and an array in the host's own zone is the least likely to be a mistake.
  keepUnchanged(zones);
  keepUnchanged(hosts.filter((host) => !isRemote(host)));
  keepUnchanged(hosts.filter(isRemote));
  const linked = zones.filter((zone) => freed.has(zone));
  const byArray = groupBy(
    hosts.filter((host) => freed.has(host)),
    ({ storage = '' }) => index.domains.get(storage)?.name ?? '',
  );
  return [
    ...(linked.length > 0 ? [secondLinkMove(index, linked)] : []),
    ...Array.from(byArray, ([storage, moved]) => localDisksMove(storage, moved)),
  ];
}

/** Names where the link must end, because a second one to the same zone would not help. */
function secondLinkMove(index: TopologyIndex, zones: readonly FailureDomain[]): RepairMove {
  const namesOf = (all: readonly FailureDomain[]) => joinWithAnd(all.map(({ name }) => name));
  const [zone, another] = zones;
  const others = groupByDomain(index, apiComponents(index), 'zone')
    .groups.map(({ domain }) => domain)
    .filter(({ id }) => id !== zone?.id && id !== zone?.through);
  return {
    edit: (draft) => {
      for (const { id } of zones) draft.patch('failureDomains', id, { ownLines: true });
      return zone && !another && others.length === 1
        ? message(texts.link, { name: zone.name, others: namesOf(others) })
        : message(texts.links, { names: namesOf(zones) });
    },
  };
}

function localDisksMove(storage: string, hosts: readonly Host[]): RepairMove {
  return {
    edit: (draft) => {
      draft.run({ type: 'set-storage', hosts: hosts.map(({ id }) => id) });
      return message(texts.disks, { names: joinWithAnd(hosts.map(({ name }) => name)), storage });
    },
  };
}

/** The cost clauses for hosts that a change moves to another location, and so to other disks. */
export function describeMovedDisks(before: TopologyIndex, after: TopologyIndex): Message[] {
  const moved = [...before.hostsOn.values()].flat().flatMap((old) => {
    const now = after.hosts.get(old.id);
    if (!now || now.failureDomain === old.failureDomain || now.storage === old.storage) return [];
    const was = before.domains.get(old.storage ?? '')?.name ?? '';
    return { name: now.name, was, is: after.domains.get(now.storage ?? '')?.name };
  });
  return Array.from(
    groupBy(moved, ({ was, is }) => JSON.stringify([was, is])).values(),
    (hosts) => {
      const [{ was, is }] = hosts;
      const data = { names: joinWithAnd(hosts.map(({ name }) => name)), count: hosts.length, was };
      return is === undefined
        ? message(texts.toLocal, data)
        : message(texts.toArray, { ...data, is });
    },
  );
}
