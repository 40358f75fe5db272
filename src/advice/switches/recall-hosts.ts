/**
 * This file gives the hosts that an edit has added the values of those that an earlier edit removed.
 * For example, after kube-vip and back, the new load balancer is fra-lb-1 at 10.20.0.11 again.
 */
import type { DesignDraft } from '../../design/commands/draft.ts';
import { componentsNamedAfterHost } from '../../design/commands/elements/rename.ts';
import { nextAddressOrFirst, takenAddresses } from '../../design/commands/parts/free-addresses.ts';
import {
  addressesForNewHost,
  isInOtherCloudZone,
  networkReaches,
} from '../../design/commands/series/next-address.ts';
import { nameForNewHost, roleOfHost, usedNames } from '../../design/commands/series/next-name.ts';
import { fixedNamePattern } from '../../design/commands/series/site-codes.ts';
import { hostsOf } from '../../design/graph/domains.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { subnetOf } from '../../design/graph/virtual-ips.ts';
import type { Component, ComponentKind, FailureDomain, Host } from '../../design/model/topology.ts';
import type { Fields } from '../../design/model/utils/is-record.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { hasStayed, isEdited, type Departure } from './departure.ts';
import { inNetworkOf, isAbandoned, movedWithNetwork } from './moved-addresses.ts';
import { patchToEarlier, withoutFields } from './recall-settings.ts';
import { locationsIn } from '../../design/model/storage.ts';
import {
  hasPlaceholderName,
  isPlaceholder,
  listsPlaceholder,
} from '../../design/model/provenance/placeholders.ts';
import { hasOwnName, hasSuggestedName } from '../../design/model/provenance/suggested-names.ts';

/** The free address after `address`, which none of `reserved` has. */
function suggestionAfter(
  { index }: DesignDraft,
  address: string,
  reserved: readonly Host[],
): string[] {
  const { topology } = index;
  const taken = takenAddresses({ ...topology, hosts: [...topology.hosts, ...reserved] });
  const cidr = subnetOf(index, address)?.cidr ?? '';
  return [nextAddressOrFirst(topology, cidr, address, taken) ?? []].flat();
}

/** Gives another suggestion to the host that was suggested `address`, so that a typed one can return. */
export function freeTypedAddress(
  draft: DesignDraft,
  address: string,
  reserved: readonly Host[] = [],
): void {
  const rival = draft.index.topology.hosts.find((each) => listsPlaceholder(each, address));
  if (rival === undefined) return;
  const addresses = rival.addresses.flatMap((it) =>
    it === address ? suggestionAfter(draft, it, reserved) : it,
  );
  updateHost(draft, rival.id, { addresses }, true);
}

/**
 * Gives the new host of each of `layer` the values of a host that was removed, as far as they fit
 * the design. Returns the names of the hosts that get a suggestion instead of their name or address.
 * @param earlierHostOf the host of a component in the design that was left
 */
export function recallHosts(
  draft: DesignDraft,
  departure: Departure,
  layer: readonly Component[],
  earlierHostOf: (component: Component, at: number) => Host | undefined,
): string[] {
  const [{ left, present }, { index }] = [departure, draft];
  const earlier = new Map(
    layer.flatMap((each, at) => {
      const old = earlierHostOf(each, at);
      const returns = old && !present.hosts.has(each.host) && !hasStayed(departure, old.id);
      return returns ? [[each.host, old] as const] : [];
    }),
  );
  const placesOf = (hosts: readonly Host[]): string[] =>
    hosts.map(({ failureDomain = '' }) => failureDomain).filter((id) => index.domains.has(id));
  const [was, is] = [left, present].map((each) => placesOf(hostsOf(each, each.controlPlanes)));
  const hosts = hostsOf(index, layer);
  // The masters have moved, and the ordinary switch uses more locations than the removed hosts did:
  // innermost ones such as hypervisors (level 0), or outermost ones such as sites (level -1).
  const spreadOf = (some: readonly Host[], level: 0 | -1): number =>
    new Set(placesOf(some).map((id) => domainChain(index, id).at(level))).size;
  const returned = hosts.map((each) => earlier.get(each.id) ?? each);
  const isWider =
    !sameValue(was, is) &&
    ([0, -1] as const).some((level) => spreadOf(hosts, level) > spreadOf(returned, level));
  for (const id of earlier.keys()) updateHost(draft, id, { addresses: [] });
  const outdated = [...earlier].flatMap(([id, old]) => {
    const { id: oldId, name, addresses, interface: device } = old;
    const made = index.hosts.get(id)!;
    const isMoved = isWider || (old.failureDomain !== undefined && placesOf([old]).length === 0);
    const failureDomain = isMoved ? made.failureDomain : old.failureDomain;
    const settings = patchToEarlier(made, old, ['name', 'addresses', 'interface', 'storage']);
    updateHost(draft, id, { ...settings, failureDomain });
    if (!isMoved) recallStorage(draft, id, left.domains.get(old.storage ?? ''));
    const isFollowed = isPlaceholder(old, device);
    updateHost(draft, id, { interface: device }, isFollowed);
    const returning = { id, old, failureDomain, kind: layer[0]!.kind, all: [...earlier.values()] };
    recallAddresses(draft, departure, returning);
    recallName(draft, departure, returning);
    const hasNotes = draft.index.topology.notes?.some(({ on }) => on === id) === true;
    for (const { on, text } of hasNotes ? [] : (left.topology.notes ?? []))
      if (on === oldId) draft.run({ type: 'add-note', text, on: id });
    const now = draft.index.hosts.get(id)!;
    const moved = addresses.map((each) => movedWithNetwork(departure, each));
    return now.name === name && sameValue(now.addresses, moved) ? [] : now.name;
  });
  // The ordinary switch may have added a rack or hypervisor for a host that is elsewhere now.
  const unused = locationsIn(draft.index.topology)
    .map(({ id }) => id)
    .filter(
      (id) =>
        !present.domains.has(id) && !draft.index.hostsIn.has(id) && !draft.index.domainsIn.has(id),
    );
  draft.run({ type: 'remove', ids: unused });
  return outdated;
}

/** A new host in `failureDomain` that stands for the removed host `old`. */
interface ReturningHost {
  readonly id: string;
  readonly old: Host;
  readonly failureDomain: string | undefined;
  readonly kind: ComponentKind;
  /** All removed hosts that return. No suggestion may take their names or addresses. */
  readonly all: readonly Host[];
}

function updateHost(draft: DesignDraft, id: string, patch: Fields, placeholder = false): void {
  draft.run({
    type: 'update-element',
    collection: 'hosts',
    id,
    patch,
    ...(placeholder && { placeholder }),
  });
}

/** Puts the host `id` on `storage`. A storage that has left with its last host returns with its facts. */
function recallStorage(draft: DesignDraft, id: string, storage: FailureDomain | undefined): void {
  const { domains } = draft.index;
  const name = (domains.get(storage?.id ?? '') ?? storage)?.name;
  draft.run({ type: 'set-storage', hosts: [id], name });
  const added = draft.index.hosts.get(id)?.storage;
  if (storage === undefined || added === undefined || domains.has(added)) return;
  const { parent = '' } = storage;
  draft.patch('failureDomains', added, withoutFields(storage, ['id', 'kind', 'name', 'parent']));
  if (domains.has(parent)) draft.run({ type: 'move-failure-domain', domain: added, parent });
}

function recallAddresses(
  draft: DesignDraft,
  departure: Departure,
  { id, old, failureDomain, kind, all }: ReturningHost,
): void {
  const { left, present } = departure;
  const suggestFrom = (address: string): string[] => suggestionAfter(draft, address, all);
  const moved = old.addresses.map((each) => movedWithNetwork(departure, each));
  const isTyped = (address: string): boolean =>
    moved.includes(address) && !isPlaceholder(old, old.addresses[moved.indexOf(address)]!);
  const fitting = moved.flatMap((address) => {
    const home = old.addresses.includes(address) ? left : present;
    const isCutOff =
      failureDomain !== old.failureDomain &&
      (isInOtherCloudZone(present, old, failureDomain) ||
        !networkReaches(present, subnetOf(home, address)?.cidr ?? '', failureDomain, true));
    if (isCutOff || isAbandoned(departure, address)) {
      const near = addressesForNewHost(present, kind, failureDomain, true);
      return near.length === 0 ? [] : suggestFrom(inNetworkOf(present, address, near));
    }
    if (isTyped(address)) freeTypedAddress(draft, address, all);
    return takenAddresses(draft.index.topology).has(address) ? suggestFrom(address) : address;
  });
  updateHost(draft, id, { addresses: fitting.filter(isTyped) });
  updateHost(draft, id, { addresses: fitting }, true);
}

/**
 * Gives a host its earlier name, unless the user has typed that for another host, it names the wrong
 * location, or it was a suggestion after masters that have other names by now.
 */
function recallName(draft: DesignDraft, departure: Departure, returning: ReturningHost): void {
  const [{ left, present }, { id, old, failureDomain, all }] = [departure, returning];
  const suggestName = (host: Host): void => {
    const used = new Set([...usedNames(draft.index), ...all.map(({ name }) => name.toLowerCase())]);
    const name = nameForNewHost(draft.index, roleOfHost(draft.index, host), host.failureDomain, {
      used,
    });
    const also = componentsNamedAfterHost(draft.index, host.id);
    draft.run({ type: 'rename', id: host.id, name, also, placeholder: true });
  };
  const isSuggested = hasPlaceholderName(old);
  const mastersOf = (index: TopologyIndex) => hostsOf(index, index.controlPlanes)[0]?.name;
  const places = fixedNamePattern(domainChain(left, old.failureDomain));
  const isWrong =
    (failureDomain !== old.failureDomain && old.name.match(places) !== null) ||
    (hasSuggestedName(old) && isEdited(departure, mastersOf));
  const rival = draft.index.topology.hosts.find((each) => each.name === old.name && each.id !== id);
  const host = draft.index.hosts.get(id)!;
  if (isWrong || (rival && present.hosts.has(rival.id) && hasOwnName(rival))) {
    if (all.some((each) => each !== old && each.name === host.name)) suggestName(host);
    return;
  }
  if (rival) suggestName(rival);
  draft.run({ type: 'rename', id, name: old.name, ...(isSuggested && { placeholder: true }) });
}
