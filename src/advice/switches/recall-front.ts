/**
 * This file gives a new endpoint and new load balancers the values of those that a switch removed.
 * For example, after kube-vip and back, the VIP has its router ID again, and lb-1 its priority.
 */
import type { DesignDraft } from '../../design/commands/draft.ts';
import { areBalancersOnMasters } from '../../design/commands/layers/front-names.ts';
import { growLayer } from '../../design/commands/layers/grow.ts';
import { removeWithHosts } from '../../design/commands/layers/shrink.ts';
import { hostsOf } from '../../design/graph/domains.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hasDevices, hasHolders, vipMemberIds } from '../../design/model/schema/endpoint-traits.ts';
import { isEdited, presentIdsOf, type Departure, type FindDeparture } from './departure.ts';
import { endpointOf, recallApiAddress } from './recall-api-address.ts';
import { recallChecks } from './recall-checks.ts';
import { recallHosts } from './recall-hosts.ts';
import { adaptedDesign, patchToEarlier } from './recall-settings.ts';
import { switchFront } from './switch-front.ts';

/** Where the load balancers run, as the option with a VIP that has them there. */
const placeOf = (index: TopologyIndex) =>
  index.loadBalancers.length > 0 && (areBalancersOnMasters(index) ? 'onMasters' : 'pair');

/** Whether the switch has added an element. A load balancer that moves can get the id of another. */
const isAdded = (present: TopologyIndex, now: TopologyIndex, id: string): boolean =>
  !present.elements.has(id) || present.components.get(id)?.host !== now.components.get(id)?.host;

/**
 * Switches the front, and returns the names of the hosts with new suggestions.
 * @param ordinary the result of `edit` on the present design
 * @param earlier the last design with the same option
 */
export function recallFront(
  draft: DesignDraft,
  ordinary: DesignDraft,
  earlier: Departure | undefined,
  last: FindDeparture,
  edit: (draft: DesignDraft) => void,
): string[] {
  const present = draft.index;
  // A DNS name leaves the load balancers where they are, so move them to their earlier place first.
  const place = earlier && placeOf(earlier.left);
  if (place && place !== placeOf(ordinary.index)) {
    switchFront(draft, place);
    edit(draft);
  } else for (const command of ordinary.commands ?? []) draft.run(command);
  if (draft.refused) return [];
  if (!present.endpoints.has(endpointOf(draft.index)!.id)) recallEndpoint(draft, earlier, last);
  // The API gets its address first, so that no returning host takes it.
  recallApiAddress(draft, earlier, last);
  const outdated = recallBalancers(draft, present, last);
  if (earlier) recallLinks(draft, earlier);
  return outdated;
}

/**
 * Gives the load balancers that a switch has added or moved their earlier values. Their number, names
 * and hosts come from `samePlace`, the last design with load balancers in the same place. Their other
 * settings come from `settingsSource`, which can be newer: NGINX chosen on the masters stays NGINX.
 */
function recallBalancers(
  draft: DesignDraft,
  present: TopologyIndex,
  last: FindDeparture,
): string[] {
  const place = placeOf(draft.index);
  if (place === false || place === placeOf(present)) return [];
  const samePlace = last((each) => placeOf(each) === place);
  const earlierBalancers = samePlace?.left.loadBalancers ?? [];
  // Appliances that the user has edited become hosts with their number, names and locations.
  const devicesOf = ({ topology }: TopologyIndex) => topology.endpoints.find(hasDevices)?.devices;
  const isConverted = samePlace && devicesOf(present) && isEdited(samePlace, devicesOf);
  if (samePlace && place === 'pair' && !isConverted) {
    while (draft.index.loadBalancers.length < earlierBalancers.length && !draft.refused)
      growLayer(draft, 'load-balancer');
    removeWithHosts(draft, draft.index.loadBalancers.slice(earlierBalancers.length));
  }
  // Load balancers that only move keep their present settings, if the user has edited those.
  const keepsSettings =
    placeOf(present) && (!samePlace || isEdited(samePlace, (each) => each.loadBalancers));
  const settingsSource = keepsSettings
    ? undefined
    : placeOf(present)
      ? samePlace
      : last((each) => !!placeOf(each));
  const sourceComponents = settingsSource ? adaptedDesign(settingsSource, present).components : [];
  const isSourceSamePlace = settingsSource?.left.topology === samePlace?.left.topology;
  const portsOf = ({ loadBalancers, topology }: TopologyIndex) => [
    loadBalancers[0]?.port,
    topology.cluster.apiServerPort,
  ];
  const hasOldPort = samePlace && !isEdited(samePlace, portsOf);
  for (const [at, now] of draft.index.loadBalancers.entries()) {
    const old =
      place === 'pair'
        ? earlierBalancers[at]
        : earlierBalancers.find(({ host }) => host === now.host);
    const source = sourceComponents.find(({ id, kind }) =>
      isSourceSamePlace && old ? id === old.id : kind === now.kind,
    );
    draft.patch('components', now.id, {
      ...(source && patchToEarlier(now, source, ['name', 'priority', 'faults', 'port'])),
      ...(old && !isConverted && { name: old.name, priority: old.priority, faults: old.faults }),
      ...(hasOldPort && { port: (old ?? earlierBalancers[0]!).port }),
    });
  }
  if (samePlace === undefined) return [];
  const hosts = hostsOf(samePlace.left, earlierBalancers);
  const outdated = recallHosts(draft, samePlace, draft.index.loadBalancers, ({ host }, at) => {
    const { name, failureDomain } = draft.index.hosts.get(host)!;
    const namesake = hosts.find((each) => each.name === name);
    return isConverted ? namesake && { ...namesake, failureDomain } : hosts[at];
  });
  recallChecks(draft, samePlace, (id) => id !== '' && isAdded(present, draft.index, id));
  return outdated;
}

/** Gives a new endpoint the settings of the last one of its kind. */
function recallEndpoint(
  draft: DesignDraft,
  earlier: Departure | undefined,
  last: FindDeparture,
): void {
  const now = endpointOf(draft.index)!;
  const alike =
    last(
      (each) =>
        endpointOf(each)?.kind === now.kind && endpointOf(each)?.['provider'] === now['provider'],
    ) ?? earlier;
  if (alike === undefined) return;
  const keepsCards = isEdited(alike, (each) => [
    each.topology.failureDomains,
    hostsOf(each, each.loadBalancers).map(({ name, failureDomain }) => [name, failureDomain]),
  ]);
  const except = [
    'members',
    'address',
    'healthChecks',
    ...(isEdited(alike, (each) => endpointOf(each)?.name) ? ['name'] : []),
    ...(keepsCards ? ['devices', 'zones'] : []),
  ];
  draft.patch(
    'endpoints',
    now.id,
    patchToEarlier(now, adaptedDesign(alike, draft.index).endpoints[0]!, except),
  );
}

/**
 * Gives a new endpoint and new load balancers their earlier links, such as standby ones, and a new VIP
 * its earlier holders. A master that was added since stays connected.
 */
function recallLinks(draft: DesignDraft, departure: Departure): void {
  const { left, present } = departure;
  const ids = presentIdsOf(departure, draft.index);
  const known = new Set(ids.values());
  for (const old of [...left.topology.endpoints, ...left.loadBalancers]) {
    const from = ids.get(old.id);
    if (from === undefined || !isAdded(present, draft.index, from)) continue;
    const linkTo = (id: string) => draft.index.linksFrom.get(from)?.find(({ to }) => to === id);
    const wanted = new Map(left.linksFrom.get(old.id)?.map((link) => [ids.get(link.to), link]));
    const vip = draft.index.endpoints.get(from);
    const held = new Set(vipMemberIds(left.endpoints.get(old.id)).map((id) => ids.get(id)));
    // Keep the ordinary links and holders if none of the earlier ones is left.
    if (hasHolders(vip) && vip.members.some((id) => held.has(id))) {
      const members = vip.members.filter((id) => held.has(id) || !known.has(id));
      draft.patch('endpoints', from, { members });
    }
    if (![...wanted.keys()].some(Boolean)) continue;
    const others = draft.index.linksFrom
      .get(from)
      ?.filter(({ to }) => known.has(to) && !wanted.has(to));
    draft.run({ type: 'remove', ids: others?.map(({ id }) => id) ?? [] });
    for (const [to, link] of wanted) {
      if (to !== undefined && linkTo(to) === undefined) draft.run({ type: 'connect', from, to });
      const now = linkTo(to ?? '');
      if (now) draft.patch('links', now.id, patchToEarlier(now, link, ['from', 'to']));
    }
  }
}
