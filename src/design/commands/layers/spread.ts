import { domainOfKind, failureTolerance, hostOf, votersOf } from '../../graph/topology-index.ts';
import type { Component, EtcdCluster, FailureDomainKind, Host } from '../../model/topology.ts';
import { domainsOfKind, groupByDomain } from '../../graph/domains.ts';
import type { DesignDraft } from '../draft.ts';
import { ensureDomainFor } from './places.ts';
import { relocateHost } from './relocate.ts';

/**
 * Moves hosts from the domain with the most components to the one with the fewest, until no domain
 * has more than `most`. Marks the draft as failed if the domains of the design do not allow it.
 */
export function spreadHosts(
  draft: DesignDraft,
  componentsNow: () => readonly Component[],
  kind: FailureDomainKind,
  most: number,
): void {
  const limit = componentsNow().length;
  for (let moves = 0; moves <= limit && !draft.refused; moves += 1) {
    const components = componentsNow();
    const { groups } = groupByDomain(draft.index, components, kind);
    const fullest = groups.toSorted((a, b) => b.members.length - a.members.length)[0];
    if (fullest === undefined || fullest.members.length <= most) return;
    const counts = new Map(groups.map(({ domain, members }) => [domain.id, members.length]));
    const parent = fullest.domain.parent;
    const target = domainsOfKind(draft.index, kind)
      .filter((domain) => (counts.get(domain.id) ?? 0) < most)
      .toSorted(
        (a, b) =>
          (counts.get(a.id) ?? 0) - (counts.get(b.id) ?? 0) ||
          Number(b.parent === parent) - Number(a.parent === parent),
      )[0];
    const component = fullest.members.at(-1);
    const host = component === undefined ? undefined : hostOf(draft.index, component);
    if (target === undefined || host === undefined) {
      draft.refuse();
      return;
    }
    moveHost(draft, host, target.id);
  }
}

/** Spreads the voters so that quorum survives the loss of any domain of the kind. */
export function spreadVoters(
  draft: DesignDraft,
  cluster: EtcdCluster,
  kind: FailureDomainKind,
): void {
  const now = (): readonly Component[] => {
    const current = draft.index.clusters.get(cluster.id);
    return current === undefined ? [] : votersOf(draft.index, current);
  };
  spreadHosts(draft, now, kind, failureTolerance(now().length));
}

/** Adds zones until the design has `count` of them. */
export function ensureZones(draft: DesignDraft, count: number): void {
  const zones = domainsOfKind(draft.index, 'zone');
  const parent = zones[0]?.parent;
  for (let n = zones.length; n < count; n += 1) {
    draft.run({
      type: 'add-failure-domain',
      kind: 'zone',
      ...(parent === undefined ? {} : { parent }),
    });
  }
}

/** Moves the host of a component to a domain, unless it is already directly in it. */
export function moveHostOf(draft: DesignDraft, component: Component, domain: string): void {
  const host = hostOf(draft.index, component);
  if (host === undefined || host.failureDomain === domain) return;
  moveHost(draft, host, domain);
}

function moveHost(draft: DesignDraft, host: Host, domain: string): void {
  relocateHost(draft, host.id, ensureDomainFor(draft, domain, host.failureDomain));
}

/** Returns the id of the zone that contains a component. */
export function zoneIdOf(draft: DesignDraft, component: Component): string | undefined {
  const host = hostOf(draft.index, component);
  return host === undefined ? undefined : domainOfKind(draft.index, host, 'zone')?.id;
}
