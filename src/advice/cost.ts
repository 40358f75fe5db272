import {
  clientAddressOf,
  endpointPort,
  endpointTargetOf,
} from '../design/graph/endpoint-target.ts';
import { domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { confirmedAddressesOf } from '../design/model/provenance/placeholders.ts';
import { ipFamily } from '../design/model/network/ip.ts';
import {
  type Localized,
  type Message,
  type MessageValue,
  localizedTexts,
  message,
} from '../design/model/message.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import type { Host } from '../design/model/topology.ts';
import { isUnknown } from '../design/model/provenance/unknown-facts.ts';
import { domainKindNoun } from '../verdict/analysis/words.ts';
import { zonesThatNeedLinks } from '../design/graph/zone-links.ts';

/** The label of a step that moves hosts. */
export const moveLabel: Localized = { en: 'Move {names} to {places}' };

/** “2 new zones”. */
export const newPlaces: Localized = { en: '{count} new {kind}' };

const texts = localizedTexts({
  removes: 'Removes {names}',
  adds: 'Adds {names}',
  locations: 'Adds the {count|failure domain|failure domains} {names}',
  replaces: 'Replaces {names}',
  moves: 'Moves {names}',
  subnet:
    '{names} {count|keeps its address, so its subnet|keep their addresses, so their subnets} must be stretched to the new failure domain',
  links: 'Assumes that {site} has independent links to {names}',
  keeps: 'Keeps {address}',
  keepsName: 'Keeps {address}, but its DNS record must be updated',
  changes: 'Clients stop using {address}, so certificates and kubeconfigs must be updated',
  mayChange: 'If clients currently use {address}, certificates and kubeconfigs must be updated',
  renumbers: '{names} {count|needs a new IP address|need new IP addresses}',
});

/** The cost of a change. The lists hold names of hosts or failure domains. */
export interface ChangeCost {
  readonly removed: readonly string[];
  readonly added: readonly string[];
  readonly newLocations: readonly string[];
  readonly moved: readonly string[];
  /** Those of `moved` that become new hosts, with another name. */
  readonly replaced: readonly string[];
  readonly renumbered: readonly string[];
  /** Number of programs to install or remove. */
  readonly programs: number;
  /** Whether clients must learn another address, name or port. */
  readonly changesApiAddress: boolean;
}

export function costOfChange(before: TopologyIndex, after: TopologyIndex): ChangeCost {
  const namesOnlyIn = (
    one: TopologyIndex,
    other: TopologyIndex,
    list: 'hosts' | 'domains' | 'components',
  ) => [...one[list].values()].flatMap(({ id, name }) => (other[list].has(id) ? [] : name));
  const changedHosts = (differs: (was: Host, is: Host) => boolean, isNewName = false): string[] =>
    before.topology.hosts.flatMap((was) => {
      const is = after.hosts.get(was.id) ?? was;
      return is !== was && differs(was, is) ? (isNewName ? is : was).name : [];
    });
  const address = clientAddressOf(before);
  return {
    removed: namesOnlyIn(before, after, 'hosts'),
    added: namesOnlyIn(after, before, 'hosts'),
    newLocations: namesOnlyIn(after, before, 'domains'),
    moved: changedHosts((was, is) => was.failureDomain !== is.failureDomain),
    replaced: changedHosts(
      (was, is) => was.failureDomain !== is.failureDomain && was.name !== is.name,
    ),
    renumbered: changedHosts(
      (was, is) => was.addresses.some((each) => !is.addresses.includes(each)),
      true,
    ),
    programs:
      namesOnlyIn(after, before, 'components').length +
      namesOnlyIn(before, after, 'components').length,
    changesApiAddress:
      address !== '' &&
      (address !== clientAddressOf(after) || clientPort(before) !== clientPort(after)),
  };
}

/** Counts the outermost locations that a change adds: “1 new zone”. Undefined if it adds none. */
export function countNewLocations(
  before: TopologyIndex,
  after: TopologyIndex,
): Message | undefined {
  const added = after.topology.failureDomains.filter(
    ({ id, parent }) => !before.domains.has(id) && (!parent || before.domains.has(parent)),
  );
  const counts = Array.from(
    groupBy(added, ({ kind }) => kind),
    ([kind, { length: count }]) => message(newPlaces, { count, kind: domainKindNoun(kind, count) }),
  );
  return counts.length === 0 ? undefined : joinWithAnd(counts);
}

export function clientPort(index: TopologyIndex): number {
  const target = endpointTargetOf(index);
  if (target === undefined || target.kind === 'control-plane')
    return index.topology.cluster.apiServerPort;
  return target.kind === 'load-balancer' ? target.port : endpointPort(index, target);
}

const clauseWithNames = (text: Localized, names: readonly string[]): Message[] =>
  names.length === 0 ? [] : [message(text, { names, count: names.length })];

/** Whether `clause` says that the DNS record of the API must change. */
export const isDnsRecordClause = (clause: Message): boolean => clause.text === texts.keepsName;

/** The names and other plain values in a message, at any depth. */
function valuesIn(value: MessageValue): unknown[] {
  if (typeof value !== 'object') return [value];
  if ('text' in value) return Object.values(value.data ?? {}).flatMap(valuesIn);
  return 'en' in value ? [] : value.flatMap(valuesIn);
}

/**
 * The cost as clauses without full stops: “Adds lb02”, “Keeps 10.21.0.5”.
 * @param steps the labels of the change. A host that “Move lb-2 to zone-b” names gets no “Moves lb-2”.
 */
export function describeCost(
  before: TopologyIndex,
  after: TopologyIndex,
  steps: readonly Message[] = [],
): readonly Message[] {
  const cost = costOfChange(before, after);
  const moves = steps.length === 1 ? steps : steps.filter(({ text }) => text === moveLabel);
  const told = [...cost.replaced, ...moves.flatMap(valuesIn)];
  return [
    ...clauseWithNames(texts.removes, cost.removed),
    ...clauseWithNames(texts.adds, cost.added),
    ...clauseWithNames(texts.locations, cost.newLocations),
    ...clauseWithNames(texts.replaces, cost.replaced),
    ...clauseWithNames(
      texts.moves,
      cost.moved.filter((name) => !told.includes(name)),
    ),
    ...clauseWithNames(texts.subnet, hostsMovedWithAddress(before, after)),
    ...describeLinksOfNewZones(before, after),
    ...describeAddressCost(before, after, cost),
  ];
}

/** Says which links the change specifies for the zones that it adds. */
function describeLinksOfNewZones(before: TopologyIndex, after: TopologyIndex): Message[] {
  const zones = zonesThatNeedLinks(after);
  return zones
    .filter(({ id, ownLines }) => ownLines === true && !before.domains.has(id))
    .map((site) => {
      const others = zones.filter((each) => each !== site).map(({ name }) => name);
      return message(texts.links, { site: site.name, names: joinWithAnd(others) });
    });
}

/**
 * Returns the names of hosts that move to another zone or region but keep a confirmed IP
 * address.
 */
function hostsMovedWithAddress(before: TopologyIndex, after: TopologyIndex): string[] {
  return before.topology.hosts.flatMap((was) => {
    const is = after.hosts.get(was.id);
    if (!is || !confirmedAddressesOf(is).some((each) => was.addresses.includes(each))) return [];
    const leaves = (['zone', 'region'] as const).some((kind) => {
      const old = domainOfKind(before, was, kind);
      return old !== undefined && old.id !== domainOfKind(after, is, kind)?.id;
    });
    return leaves ? was.name : [];
  });
}

/** Says whether the API keeps its address, and which hosts need a new one. */
export function describeAddressCost(
  before: TopologyIndex,
  after: TopologyIndex,
  cost = costOfChange(before, after),
): readonly Message[] {
  return [
    ...describeApiAddress(before, after, cost),
    ...clauseWithNames(texts.renumbers, cost.renumbered),
  ];
}

function describeApiAddress(
  before: TopologyIndex,
  after: TopologyIndex,
  cost: ChangeCost,
): Message[] {
  const address = clientAddressOf(before);
  if (cost.changesApiAddress) {
    const isOnlyPort = address === clientAddressOf(after);
    // Without an endpoint, Quorate only assumes that clients use the first host.
    const isAssumed =
      isUnknown(before.topology, 'load-balancers') &&
      before.topology.endpoints.length === 0 &&
      before.topology.cluster.endpoint === '';
    return [
      message(isAssumed ? texts.mayChange : texts.changes, {
        address: isOnlyPort ? `${address}:${clientPort(before)}` : address,
      }),
    ];
  }
  if (address === '' || endpointTargetOf(before)?.id === endpointTargetOf(after)?.id) return [];
  return [message(ipFamily(address) ? texts.keeps : texts.keepsName, { address })];
}
