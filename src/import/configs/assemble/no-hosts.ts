import { cidrContains } from '../../../design/model/network/ip.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { ConfigNote, Fact, FileLine, HostReference } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';
import type { FactSource } from './clusters-apart.ts';
import { Evidence } from './evidence.ts';
import { formatFileLine } from './known-hosts.ts';

const texts = localizedTexts({
  itself: 'this backend is the keepalived VIP ({place}), so the load balancer forwards to itself.',
});

/**
 * Removes VIPs and pod addresses from backends, etcd members and host facts, so that they do not
 * become hosts.
 */
export function withoutVipAndPodAddresses(given: readonly FactSource[]): {
  readonly sources: readonly FactSource[];
  readonly notes: readonly ConfigNote[];
} {
  const { virtual, virtualAddresses, machines, masters, clusters } = new Evidence(
    given.flatMap(({ facts }) => facts),
  );
  const pods = clusters.flatMap(({ settings }) => settings.podSubnets ?? []);
  const isPodAddress = (address: string): boolean =>
    pods.some((cidr) => cidrContains(cidr, address));
  // Addresses are kept if the pod network covers all masters, or if a named host has the VIP as its
  // first address. Both are real faults that rules must report.
  const arePodsApart = [...masters].some(
    ({ addresses }) => addresses.length > 0 && !addresses.some(isPodAddress),
  );
  const listed = new Set(
    machines.flatMap(({ machine }) =>
      machine.names.length > 0 ? machine.addresses.slice(0, 1) : [],
    ),
  );
  const notes: ConfigNote[] = [];
  const isHost = (
    { names, addresses: [address = names[0] ?? '-'] }: HostReference,
    at: FileLine,
    kind: 'backend' | 'address' | 'unmatched',
  ): boolean => {
    // Drops OpenShift's `bootstrap` backend, which only serves until the masters run.
    const isPassing = kind === 'backend' && masters.size > 3 && names.includes('bootstrap');
    const isOther = isPassing || virtual.has(address) || (arePodsApart && isPodAddress(address));
    if (listed.has(address) || !isOther) return true;
    notes.push(leftOutNote(at, kind, address));
    return false;
  };
  const withoutNonHosts = (fact: Fact): Fact | [] => {
    if (fact.kind === 'etcd')
      return {
        ...fact,
        members: fact.members.filter((each) => isHost(each, fact.at, 'unmatched')),
      };
    if (fact.kind === 'proxy') {
      for (const { machine, at } of fact.backends) {
        const vip = virtualAddresses.find(({ settings }) =>
          machine.addresses.includes(settings.address ?? ''),
        );
        if (vip)
          notes.push({ at, message: message(texts.itself, { place: formatFileLine(vip.at) }) });
      }
      return {
        ...fact,
        backends: fact.backends.filter(({ machine, at }) => isHost(machine, at, 'backend')),
      };
    }
    if (fact.kind !== 'machine' || !fact.machine.addresses.some((each) => virtual.has(each)))
      return fact;
    const { names } = fact.machine;
    const addresses = fact.machine.addresses.filter((each) => !virtual.has(each));
    // Removes only the VIP and keeps the host, because the current holder reports the VIP among its
    // addresses.
    if (addresses.length > 0 || fact.isNode) return { ...fact, machine: { names, addresses } };
    return masters.size < 2 || fact.roles.length === 0 || isHost(fact.machine, fact.at, 'address')
      ? fact
      : [];
  };
  return {
    sources: given.map((each) => ({ ...each, facts: each.facts.flatMap(withoutNonHosts) })),
    notes,
  };
}
