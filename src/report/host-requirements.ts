import { apiComponents, domainsOfKind, hostsOf } from '../design/graph/domains.ts';
import { domainChain, domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../design/model/message.ts';
import { isLikelyInCloud } from '../design/model/network/environment.ts';
import type { FailureDomain, Host } from '../design/model/topology.ts';
import { joinWithAnd, joinWithOr } from '../design/model/wording/join-list.ts';
import { pictureName } from '../picture/drawn/names.ts';
import { allGuessedFacts } from '../verdict/statement/place-facts.ts';
import { joinSentences } from './blocks/inline.ts';
import { exportedHostName, namesAsRanges } from './host-sets.ts';

const texts = localizedTexts({
  stay: 'Keep every host in the location listed for it under “Machines”, even after a restart or migration.',
  create: 'Create every host in the location listed for it under “Machines”.',
  workers: 'This includes the workers.',
  moves:
    'The only move allowed is to another hypervisor, and only if it does not break the other rules here.',
  ownMachine:
    '{hosts} must {count|be|each be} a separate machine that does not share hardware with any other host in this cluster.',
  pinned: 'Keep each of {hosts} on the hypervisor listed for it under “Machines”.',
  apart: 'Keep {hosts} on different hypervisors (anti-affinity rule).',
  apartIf:
    'If {hosts} are virtual machines, keep them on different hypervisors (anti-affinity rule).',
  spread: 'Have the provider keep {hosts} on different hardware (anti-affinity rule).',
  ssd: 'Give {hosts} an SSD for etcd.',
  dedicated: 'Give {hosts} a separate disk for etcd.',
  storage: 'If “Machines” lists storage for a host, keep the host’s disks on that storage.',
  offStorage: 'Do not put the disks of {hosts} on {names}.',
  separate: '{names} must be separate storage arrays that do not fail together.',
  located: 'The storage {name} must be in {location} and must not depend on any other location.',
  redundant: 'The storage {name} must survive the loss of any one device.',
  stretched: 'The storage {name} must survive the loss of any one device or location.',
  ownStorage:
    'Keep the disks of {hosts} on different datastores that do not share a storage array.',
});

export const sharesNoHypervisor = (index: TopologyIndex, host: Host): boolean =>
  host.ownMachine === true && !domainOfKind(index, host, 'hypervisor');

/** The innermost location of a host apart from its hypervisor. A virtual machine may move within it. */
export const roomOfHost = (index: TopologyIndex, host: Host): FailureDomain | undefined =>
  domainChain(index, host.failureDomain).find(({ kind }) => kind !== 'hypervisor');

export const listHostNames = (index: TopologyIndex, hosts: readonly Host[]): Message =>
  joinWithAnd(namesAsRanges(hosts.map((host) => exportedHostName(index, host))));

/** Where each host must be, and which hosts must not meet on a hypervisor. */
export function placementRequirements(index: TopologyIndex): Message[] {
  const inCloud = isLikelyInCloud(index.topology);
  const apartText = (hosts: readonly Host[]): Localized => {
    if (hosts.some((host) => domainOfKind(index, host, 'hypervisor'))) return texts.apart;
    return inCloud ? texts.spread : texts.apartIf;
  };
  const separate = hostsOf(index, apiComponents(index)).filter((host) =>
    sharesNoHypervisor(index, host),
  );
  return [
    ...stayRequirement(index, inCloud),
    ...aboutHosts(index, texts.ownMachine, separate, { count: separate.length }),
    ...placementGroups(index).flatMap(({ hosts, isPinned }) =>
      aboutHosts(index, isPinned ? texts.pinned : apartText(hosts), hosts),
    ),
  ];
}

export function etcdDiskRequirements(index: TopologyIndex): Message[] {
  const members = hostsOf(index, index.etcdMembers);
  const dedicated = members.filter(({ etcdDisk }) => etcdDisk === 'dedicated');
  return [
    ...aboutHosts(index, texts.ssd, members),
    ...aboutHosts(index, texts.dedicated, dedicated),
  ];
}

/** `text` with the names of `hosts`, or nothing if there are none. */
function aboutHosts(
  index: TopologyIndex,
  text: Localized,
  hosts: readonly Host[],
  more: MessageData = {},
): Message[] {
  return hosts.length > 0 ? [message(text, { ...more, hosts: listHostNames(index, hosts) })] : [];
}

function stayRequirement(index: TopologyIndex, inCloud: boolean): Message[] {
  const { hosts } = index.topology;
  const isPlaced = (host: Host): boolean => roomOfHost(index, host) !== undefined;
  if (!hosts.some(isPlaced)) return [];
  const canMigrate = !inCloud && !hosts.every((host) => sharesNoHypervisor(index, host));
  return [
    joinSentences(
      canMigrate ? texts.stay : texts.create,
      hostsOf(index, index.workers).some(isPlaced) && texts.workers,
      hosts.some((host) => domainOfKind(index, host, 'hypervisor')) && texts.moves,
    ),
  ];
}

/**
 * The virtual machines of one role that could meet on a hypervisor. A group is pinned if the design
 * has two of them on one hypervisor, because an anti-affinity rule could not hold then.
 */
export function placementGroups(index: TopologyIndex) {
  return [index.loadBalancers, index.controlPlanes, index.etcdMembers]
    .map((role) => hostsOf(index, role).filter((host) => !sharesNoHypervisor(index, host)))
    .flatMap((hosts) =>
      // A host can meet every host within its location, or any host if it has no location.
      Array.from(new Set(hosts.map((host) => roomOfHost(index, host))), (room) =>
        hosts.filter((host) => !room || domainChain(index, host.failureDomain).includes(room)),
      ),
    )
    .filter((hosts) => hosts.length > 1)
    .toSorted((a, b) => b.length - a.length)
    .filter(
      (hosts, at, all) =>
        !all.slice(0, at).some((larger) => hosts.every((host) => larger.includes(host))),
    )
    .map((hosts) => {
      const drawn = hosts.flatMap((host) => domainOfKind(index, host, 'hypervisor') ?? []);
      return { hosts, isPinned: new Set(drawn).size < drawn.length };
    });
}

export function storageRequirements(index: TopologyIndex): Message[] {
  const inCloud = isLikelyInCloud(index.topology);
  const arrays = domainsOfKind(index, 'storage').filter(({ id }) => index.hostsOn.has(id));
  const names = arrays.map(pictureName);
  const isLocal = ({ storage }: Host): boolean => storage === undefined;
  const localMembers = hostsOf(index, index.etcdMembers).filter(isLocal);
  // The user of a cloud does not choose the datastore of a disk.
  const apart =
    localMembers.length > 1 && !inCloud ? aboutHosts(index, texts.ownStorage, localMembers) : [];
  if (arrays.length === 0) return apart;
  const local = hostsOf(index, apiComponents(index)).filter(isLocal);
  return [
    joinSentences(
      texts.storage,
      ...aboutHosts(index, texts.offStorage, local, { names: joinWithOr(names) }),
    ),
    ...apart,
    ...(arrays.length > 1 ? [message(texts.separate, { names: joinWithAnd(names) })] : []),
    ...arrays.flatMap((array) => arrayRequirements(index, array)),
  ];
}

/** Asks for redundancy if the user has stated it, or the verdict assumes it. */
function arrayRequirements(index: TopologyIndex, array: FailureDomain): Message[] {
  const name = pictureName(array);
  const zones = new Set(index.hostsOn.get(array.id)?.map((on) => domainOfKind(index, on, 'zone')));
  // The verdict takes an array whose hosts are all in one zone to be there too.
  const place =
    index.domains.get(array.parent ?? '') ??
    (zones.size === 1 && !array.mirrored ? [...zones][0] : undefined);
  const isRedundant =
    array.redundant ??
    allGuessedFacts(index).some(({ fact, element }) => fact === 'storage' && element === array.id);
  return [
    ...(place ? [message(texts.located, { name, location: pictureName(place) })] : []),
    ...(isRedundant ? [message(place ? texts.redundant : texts.stretched, { name })] : []),
  ];
}
