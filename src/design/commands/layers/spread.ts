import { failureTolerance } from '../../graph/quorum.ts';
import { domainOfKind, hostOf, votersOf } from '../../graph/topology-index.ts';
import type { Component, EtcdCluster, FailureDomainKind } from '../../model/topology.ts';
import { domainsOfKind } from '../../graph/domains.ts';
import type { DesignDraft } from '../draft.ts';
import { ensureNestedDomain } from './places.ts';
import { relocateHost } from './relocate.ts';
import { addLocationLike, proposeLocationLike, spreadLayer } from './spread-layer.ts';

/** Spreads the voters so that quorum survives the loss of any domain of the kind. */
export function spreadVoters(
  draft: DesignDraft,
  cluster: EtcdCluster,
  kind: FailureDomainKind,
): void {
  const voters = votersOf(draft.index, draft.index.clusters.get(cluster.id) ?? cluster);
  spreadLayer(draft, voters, kind, failureTolerance(voters.length));
}

/** Spreads etcd members, masters and load balancers evenly over three zones. */
export function spreadOverThreeZones(draft: DesignDraft): void {
  proposeZones(draft, 3);
  const { etcdMembers, learners, controlPlanes, loadBalancers } = draft.index;
  for (const layer of [
    etcdMembers.filter(({ id }) => !learners.has(id)),
    controlPlanes,
    loadBalancers,
  ])
    spreadLayer(draft, layer, 'zone', Math.ceil(layer.length / 3));
}

/** Adds zones that the user already has, until the design has `count` of them. */
export function ensureZones(draft: DesignDraft, count: number, add = addLocationLike): void {
  const zones = domainsOfKind(draft.index, 'zone');
  for (let n = zones.length; n < count; n += 1) add(draft, zones[0] ?? { kind: 'zone', name: '' });
}

/** Adds zones that the user must provide, until the design has `count` of them. */
export function proposeZones(draft: DesignDraft, count: number): void {
  ensureZones(draft, count, proposeLocationLike);
}

/** Moves the host of a component to a domain, unless it is already directly in it. */
export function moveHostOf(draft: DesignDraft, component: Component, domain: string): void {
  const host = hostOf(draft.index, component);
  if (host === undefined || host.failureDomain === domain) return;
  relocateHost(draft, host.id, ensureNestedDomain(draft, domain, host.failureDomain));
}

/** Returns the id of the zone that contains a component. */
export function zoneIdOf(draft: DesignDraft, component: Component): string | undefined {
  const host = hostOf(draft.index, component);
  return host === undefined ? undefined : domainOfKind(draft.index, host, 'zone')?.id;
}
