import { hostsOf } from '../design/graph/domains.ts';
import { domainChain, domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, type Localized } from '../design/model/message.ts';
import type { Host } from '../design/model/topology.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import type { Inline } from './blocks/inline.ts';
import { exportedHostName, namesAsRanges } from './host-sets.ts';

const texts = localizedTexts({
  stay: 'Keep {hosts} in the location, or on the hypervisor, that the table names for {count|it|each}. Use an affinity rule for each virtual machine, because a live migration can break the verdict.',
  apart:
    'If {hosts} are virtual machines, keep them on different hypervisors with an anti-affinity rule. A live migration to the same hypervisor can break the verdict.',
  ssd: 'Each etcd member needs an SSD.',
  local: 'Each etcd member needs an SSD. Do not put two members on the same datastore.',
  dedicated: 'Give {hosts} a separate disk for etcd.',
});

/** What the team that provides the hosts must ensure, so that the verdict holds. */
export function placementRules(index: TopologyIndex): Inline[] {
  const { loadBalancers, controlPlanes, etcdMembers } = index;
  const rule = (text: Localized, hosts: readonly Host[]): Inline[] => {
    const names = namesAsRanges(hosts.map((host) => exportedHostName(index, host)));
    return hosts[0] ? [message(text, { hosts: joinWithAnd(names), count: hosts.length })] : [];
  };
  const virtualHostsOf = (components: Parameters<typeof hostsOf>[1]): Host[] =>
    hostsOf(index, components).filter((host) => !sharesNoHypervisor(index, host));
  const groups = [loadBalancers, controlPlanes, etcdMembers]
    .flatMap((role) => possibleNeighbours(index, virtualHostsOf(role)))
    .toSorted((a, b) => b.length - a.length);
  const largest = groups.filter(
    (group, at) =>
      !groups.slice(0, at).some((other) => group.every((host) => other.includes(host))),
  );
  const placed = virtualHostsOf([...loadBalancers, ...controlPlanes, ...etcdMembers]).filter(
    ({ failureDomain }) => failureDomain !== undefined,
  );
  const members = hostsOf(index, etcdMembers);
  // A design that names shared storage has decided which members share it.
  const hasLocalDisks = members.length > 1 && members.every(({ storage }) => !storage);
  return [
    ...rule(texts.stay, placed),
    ...largest.flatMap((hosts) => rule(texts.apart, hosts)),
    ...rule(hasLocalDisks ? texts.local : texts.ssd, members),
    ...rule(
      texts.dedicated,
      members.filter(({ etcdDisk }) => etcdDisk === 'dedicated'),
    ),
  ];
}

export const sharesNoHypervisor = (index: TopologyIndex, host: Host): boolean =>
  host.ownMachine === true && !domainOfKind(index, host, 'hypervisor');

/**
 * The groups of hosts that their locations do not keep on different hypervisors. A host without a
 * hypervisor can be next to every host within its location, or anywhere if it has no location.
 */
function possibleNeighbours(index: TopologyIndex, hosts: readonly Host[]): Host[][] {
  const locations = hosts
    .filter((host) => !domainOfKind(index, host, 'hypervisor'))
    .map(({ failureDomain }) => failureDomain);
  return Array.from(new Set(locations), (location) =>
    hosts.filter(
      ({ failureDomain }) =>
        location === undefined ||
        domainChain(index, failureDomain).some(({ id }) => id === location),
    ),
  ).filter((group) => group.length > 1);
}
