/**
 * Answers “what fails with this domain?”. That is more than what it contains: a host also fails with
 * its `storage`, and a zone is cut off with the zone in its `through`.
 */
import type { FailureDomain, Host } from '../model/topology.ts';
import type { TopologyIndex } from './topology-index.ts';

/** The ids of a domain, of the domains and storage in it, and of the zones whose only line ends there. */
export function domainsLostWith(index: TopologyIndex, domainId: string): ReadonlySet<string> {
  const lost = new Set([domainId]);
  // Iterating a set also visits ids added during the loop, and ends on circular references.
  for (const id of lost) {
    for (const next of [index.domainsIn.get(id), index.domainsBehind.get(id)])
      for (const each of next ?? []) lost.add(each.id);
  }
  return lost;
}

/** The hosts that are in one of the {@link domainsLostWith}, or have their disks there. */
export function hostsLostWith(index: TopologyIndex, domainId: string): readonly Host[] {
  const hosts = new Set<Host>();
  for (const id of domainsLostWith(index, domainId)) {
    for (const next of [index.hostsIn.get(id), index.hostsOn.get(id)])
      for (const host of next ?? []) hosts.add(host);
  }
  return [...hosts];
}

/** The reverse of {@link domainsLostWith}: all domains whose loss takes one of `ids` with it. */
export function domainsNeededBy(
  index: TopologyIndex,
  ...ids: readonly (string | undefined)[]
): ReadonlySet<FailureDomain> {
  const needed = new Set<FailureDomain>();
  const add = (id: string | undefined): void => {
    const domain = id === undefined ? undefined : index.domains.get(id);
    if (domain !== undefined) needed.add(domain);
  };
  ids.forEach(add);
  for (const { parent, through } of needed) {
    add(parent);
    add(through);
  }
  return needed;
}

/** Whether the failure of a domain alone is counted. A storage must be stated as not redundant. */
export function failsByItself({ kind, redundant }: FailureDomain): boolean {
  return kind !== 'storage' || redundant === false;
}
