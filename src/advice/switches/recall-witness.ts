import { placementPatch } from '../../design/commands/after-edit/sync-etcd-placement.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { addComponentToHost, addEmptyHost } from '../../design/commands/layers/grow.ts';
import {
  linkMastersToCluster,
  linkMastersToOwnMembers,
} from '../../design/commands/layers/witness.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { usesOwnMembers } from '../../design/graph/witness.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { hasNoRealAddress } from '../../design/model/provenance/placeholders.ts';
import { locationsIn } from '../../design/model/storage.ts';
import type { Component, ComponentKind, Host } from '../../design/model/topology.ts';
import { optionOf } from './choosers.ts';
import { hasStayed, isEdited, type Departure } from './departure.ts';
import { recallHosts } from './recall-hosts.ts';
import { recallRoles } from './recall-roles.ts';

const rolesOf = (index: TopologyIndex) => [...index.controlPlanes, ...index.etcdMembers];

const roleOn = (index: TopologyIndex, host: string, kind: ComponentKind): Component | undefined =>
  index.componentsOnHost.get(host)?.find((each) => each.kind === kind);

/**
 * Whether {@link recallWitness} applies: a witness came or left since, and the user has not changed
 * the masters or members.
 */
export function canRecallWitness(departure: Departure): boolean {
  const { left, present, since } = departure;
  const hasPlace = (host: string): boolean =>
    [undefined, ...present.domains.keys()].includes(left.hosts.get(host)?.failureDomain);
  return (
    [left, ...since].some((each) => optionOf.placement(each) === 'witness') &&
    !isEdited(departure, (each) => rolesOf(each).map(({ id, host }) => [id, host])) &&
    left.controlPlanes.every(({ host }) => hasStayed(departure, host)) &&
    left.etcdMembers.every(({ host }) => hasStayed(departure, host) || hasPlace(host)) &&
    // A switch makes up its new masters. One with a real address came from a pasted list.
    present.controlPlanes.every(
      ({ host }) => hasStayed(departure, host) || hasNoRealAddress(present.hosts.get(host)!),
    )
  );
}

/**
 * Puts the masters and members where they were. A switch to or from a witness adds and removes
 * masters to keep the number of voters odd, which the opposite switch does not reverse. Returns the
 * names of the hosts with new suggestions.
 */
export function recallWitness(draft: DesignDraft, departure: Departure): string[] {
  const { left, present } = departure;
  const demoted = left.controlPlanes.filter(({ host }) => !roleOn(present, host, 'control-plane'));
  for (const { host } of demoted) addComponentToHost(draft, host, 'control-plane');
  const members = recallMembers(draft, departure);
  const hadMaster = (host: string) =>
    hasStayed(departure, host) && roleOn(left, host, 'control-plane');
  const surplus = rolesOf(draft.index).filter(({ id, kind, host }) =>
    kind === 'etcd' ? !members.has(id) : !hadMaster(host),
  );
  draft.run({ type: 'remove', ids: surplus.map(({ id }) => id) });
  const emptied = rolesOf(present).filter(({ host }) => !draft.index.componentsOnHost.has(host));
  draft.run({ type: 'remove', ids: [...new Set(emptied.map(({ host }) => host))] });
  const cluster = draft.index.topology.etcdClusters[0]!;
  const { placement } = left.topology.etcdClusters[0]!;
  draft.patch('etcdClusters', cluster.id, placementPatch(cluster, placement));
  recallEtcdLinks(draft, left);
  for (const { host } of demoted) recallRoles(draft, departure, left.hosts.get(host)!, host);
  const outdated = recallHosts(draft, departure, draft.index.etcdMembers, ({ id }) =>
    members.get(id),
  );
  removeAddedLocations(draft, departure);
  return outdated;
}

/** Gives each host that had a member one again. Maps the ids of these members to the earlier hosts. */
function recallMembers(draft: DesignDraft, departure: Departure): Map<string, Host> {
  const { left, present } = departure;
  const isInPlace = (host: string) => hasStayed(departure, host) && roleOn(left, host, 'etcd');
  const spare = present.etcdMembers.filter(({ host }) => !isInPlace(host));
  const members = new Map<string, Host>();
  for (const old of left.etcdMembers) {
    const was = left.hosts.get(old.host)!;
    const host = hasStayed(departure, was.id)
      ? was.id
      : addEmptyHost(draft, [], 'etcd', was.failureDomain);
    if (hasStayed(departure, was.id)) recallPlace(draft, departure, was);
    const there = roleOn(draft.index, host, 'etcd');
    const moved = there ? undefined : spare.find(({ id }) => id === old.id);
    if (moved) draft.run({ type: 'move-component', component: moved.id, target: { host } });
    const id = (there ?? moved)?.id ?? addComponentToHost(draft, host, 'etcd');
    const name = old.name === was.name ? (present.hosts.get(host) ?? was).name : old.name;
    if (!isEdited(departure, ({ components }) => components.get(id)?.name))
      draft.patch('components', id, { name });
    members.set(id, was);
  }
  return members;
}

/** Moves a host back that a switch has moved to the witness's site. */
function recallPlace(draft: DesignDraft, departure: Departure, was: Host): void {
  const { id, failureDomain, addresses, storage, placeholders } = was;
  const placeIn = ({ hosts }: TopologyIndex) => [
    hosts.get(id)?.failureDomain,
    hosts.get(id)?.addresses,
  ];
  const exists = (domain?: string) => domain === undefined || draft.index.domains.has(domain);
  const isMoved = draft.index.hosts.get(id)?.failureDomain !== failureDomain;
  if (!isMoved || isEdited(departure, placeIn) || ![failureDomain, storage].every(exists)) return;
  draft.patch('hosts', id, { failureDomain, addresses, storage, placeholders });
}

/** Links the masters to their own members or to the whole cluster, as in `left`. */
export function recallEtcdLinks(draft: DesignDraft, left: TopologyIndex): void {
  const { cluster: settings, etcdClusters } = draft.index.topology;
  const [cluster] = etcdClusters;
  if (cluster === undefined) return;
  if (usesOwnMembers(left) && isPlainKubeadm(settings)) linkMastersToOwnMembers(draft, cluster);
  else linkMastersToCluster(draft, cluster);
}

/** Removes the zone that a switch added for the witness, now that it is empty. */
function removeAddedLocations(draft: DesignDraft, departure: Departure): void {
  const isUnused = (id: string): boolean =>
    !departure.left.domains.has(id) &&
    !isEdited(departure, ({ domains }) => domains.get(id)) &&
    !draft.index.hostsIn.has(id) &&
    !draft.index.domainsIn.has(id);
  const unused = () =>
    locationsIn(draft.index.topology).flatMap(({ id }) => (isUnused(id) ? id : []));
  for (let ids = unused(); ids.length > 0 && !draft.refused; ids = unused())
    draft.run({ type: 'remove', ids });
}
