import { hostsOf } from '../design/graph/domains.ts';
import { domainChain, domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, type Localized, type Message } from '../design/model/message.ts';
import { isCloud } from '../design/model/network/environment.ts';
import type { FailureDomain, Host } from '../design/model/topology.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { joinSentences, type Inline } from './blocks/inline.ts';
import { exportedHostName, namesAsRanges } from './host-sets.ts';

const texts = localizedTexts({
  stay: 'Keep every host in the location that “Machines” names for it, also after a restart or a migration.',
  create: 'Create every host in the location that “Machines” names for it.',
  workers: 'This includes the workers.',
  moves: 'Within its location, a host may move to another hypervisor as far as these rules allow.',
  pinned: 'Keep each of {hosts} on the hypervisor that “Machines” names for it.',
  apart: 'Keep {hosts} on different hypervisors (anti-affinity rule).',
  apartIf:
    'If {hosts} are virtual machines, keep them on different hypervisors (anti-affinity rule).',
  spread: 'Have the provider keep {hosts} on different hardware (anti-affinity rule).',
  ssd: 'Give {hosts} an SSD for etcd.',
  dedicated: 'Give {hosts} a separate disk for etcd.',
  ownStorage: 'Do not put the disks of two of {hosts} on the same datastore or storage array.',
});

export const sharesNoHypervisor = (index: TopologyIndex, host: Host): boolean =>
  host.ownMachine === true && !domainOfKind(index, host, 'hypervisor');

/** The innermost location of a host apart from its hypervisor. A virtual machine may move within it. */
export const roomOfHost = (index: TopologyIndex, host: Host): FailureDomain | undefined =>
  domainChain(index, host.failureDomain).find(({ kind }) => kind !== 'hypervisor');

/** What the team that provides the hosts must ensure, so that the verdict holds. */
export function machineRequirements(index: TopologyIndex): Inline[] {
  const inCloud = isCloud(index.topology.cluster.environment);
  const members = hostsOf(index, index.etcdMembers);
  const apartText = (hosts: readonly Host[]): Localized => {
    if (hosts.some((host) => domainOfKind(index, host, 'hypervisor'))) return texts.apart;
    return inCloud ? texts.spread : texts.apartIf;
  };
  return [
    ...locationRequirements(index, inCloud),
    ...placementGroups(index).flatMap(({ hosts, isPinned }) =>
      aboutHosts(index, isPinned ? texts.pinned : apartText(hosts), hosts),
    ),
    ...aboutHosts(index, texts.ssd, members),
    ...aboutHosts(
      index,
      texts.dedicated,
      members.filter(({ etcdDisk }) => etcdDisk === 'dedicated'),
    ),
    ...(inCloud ? [] : storageRequirements(index)),
  ];
}

/** `text` with the names of `hosts`, or nothing if there are none. */
function aboutHosts(index: TopologyIndex, text: Localized, hosts: readonly Host[]): Message[] {
  const names = namesAsRanges(hosts.map((host) => exportedHostName(index, host)));
  return hosts.length > 0 ? [message(text, { hosts: joinWithAnd(names) })] : [];
}

function locationRequirements(index: TopologyIndex, inCloud: boolean): Message[] {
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

function storageRequirements(index: TopologyIndex): Message[] {
  const local = hostsOf(index, index.etcdMembers).filter(({ storage }) => !storage);
  return local.length > 1 ? aboutHosts(index, texts.ownStorage, local) : [];
}
