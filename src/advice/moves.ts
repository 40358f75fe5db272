import { DesignDraft } from '../design/commands/draft.ts';
import { type FrontKind, suitableBalancingKinds } from '../design/commands/layers/front.ts';
import { addVoter, growLayer, promoteWorker } from '../design/commands/layers/grow.ts';
import {
  proposeLocationLike,
  enoughLocations,
  spreadLayer,
} from '../design/commands/layers/spread-layer.ts';
import { relocateHost } from '../design/commands/layers/relocate.ts';
import { spreadOverZones } from '../design/commands/layers/zones.ts';
import { placeName } from '../design/commands/offers/places-to-try.ts';
import { nameForNewHost, roleOfHost, usedNames } from '../design/commands/series/next-name.ts';
import { componentsNamedAfterHost } from '../design/commands/elements/rename.ts';
import { apiComponents, domainsOfKind, groupByDomain, hostsOf } from '../design/graph/domains.ts';
import { failureTolerance } from '../design/graph/quorum.ts';
import { type TopologyIndex, domainChain, indexTopology } from '../design/graph/topology-index.ts';
import type { Demand } from '../design/model/requirements/survival-goal.ts';
import { hasNoRealAddress } from '../design/model/provenance/placeholders.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { type Message, localizedTexts, message } from '../design/model/message.ts';
import type { Component, Host } from '../design/model/topology.ts';
import { domainKindNoun } from '../verdict/analysis/words.ts';
import { ruleContext } from '../verdict/diagnostics/context.ts';
import { rules } from '../verdict/diagnostics/registry.ts';
import { findViolations } from '../verdict/diagnostics/run.ts';
import { applyLoadBalancingChoice } from './choose-front.ts';
import { moveLabel, newPlaces } from './cost.ts';
import { drawbacks } from './never-traded.ts';
import type { RepairAim } from './shortfall.ts';

const texts = localizedTexts({
  masters: 'Expand to {count} masters',
  promote: 'Make {names} {count|a master|masters}',
  voters: 'Expand to {count} etcd members',
  balancers: 'Expand to {count} load balancers',
  zones: 'Spread over {count} zones',
  newPlace: 'a new {kind}',
  replace: 'Replace {names} with {successors} in {places}',
  replaceAndMove: '{replace}, and move {names} to {places}',
});

/** One step of a repair, such as “Expand to 3 masters”. */
export interface RepairMove {
  /** Edits a draft, and returns the name of the edit. A move that does not fit edits nothing. */
  readonly edit: (draft: DesignDraft) => Message;
  /** The kind of load balancing in front of the masters, if the move sets one. */
  readonly front?: FrontKind;
  /** Whether the name of the edit says which locations it adds. */
  readonly namesNewLocations?: boolean;
}

/**
 * One stage of the repair search. It returns alternative moves, and a repair uses at most one of
 * them.
 */
export type RepairStage = (index: TopologyIndex) => readonly RepairMove[];

type LayerName = 'voters' | 'masters' | 'balancers';

/** The largest number of etcd voters that a repair proposes, as etcd's FAQ recommends. */
const mostVoters = 7;

/**
 * Returns the repair stages that add and move hosts. `loadBalancingMoves` runs once the masters are
 * placed, because their subnets decide which load balancing can work. A stage only counts hosts,
 * and `advise` evaluates the results.
 */
export function hostRepairStages(start: TopologyIndex, aim: RepairAim): readonly RepairStage[] {
  const growMoves = aim.addsNoHost ? promoteWorkerMoves : addMemberMoves;
  return [
    (index) => growMoves(index, 'voters', aim),
    (index) => growMoves(index, 'masters', aim),
    (index) => assignZoneMoves(index, aim),
    (index) => spreadHostMoves(index, 'voters', aim),
    (index) => spreadHostMoves(index, 'masters', aim),
    (index) => loadBalancingMoves(start, index, aim),
    (index) => growMoves(index, 'balancers', aim),
    (index) => spreadHostMoves(index, 'balancers', aim),
  ];
}

function membersOf(index: TopologyIndex, layer: LayerName): readonly Component[] {
  if (layer === 'voters') return index.etcdMembers.filter(({ id }) => !index.learners.has(id));
  return layer === 'masters' ? index.controlPlanes : index.loadBalancers;
}

/**
 * Returns how many of a layer's `size` members may share one failure domain, so that the demanded
 * failures are survived.
 */
function maxPerDomain(layer: LayerName, size: number, { survive }: Demand): number {
  const spare = layer === 'voters' ? failureTolerance(size) : size - 1;
  return Math.floor((spare - Number(survive.hostToo)) / survive.zones);
}

/**
 * Returns the demands that are missed because one failure domain holds too many members of `layer`.
 */
function unmetSpreadDemands(
  index: TopologyIndex,
  layer: LayerName,
  { demands }: RepairAim,
): Demand[] {
  const members = membersOf(index, layer);
  return demands.filter(
    (demand) =>
      demand.survive.zones > 0 &&
      groupByDomain(index, members, demand.kind).groups.some(
        (group) => group.members.length > maxPerDomain(layer, members.length, demand),
      ),
  );
}

/** The sizes that a layer could grow to. None if it is large enough. */
function largerLayerSizes(
  index: TopologyIndex,
  layer: LayerName,
  aim: RepairAim,
): readonly number[] {
  const size = membersOf(index, layer).length;
  const failures = Math.max(
    ...aim.demands.map(({ survive }) =>
      Math.max(survive.hosts, survive.zones + Number(survive.hostToo)),
    ),
  );
  const isCrowded = unmetSpreadDemands(index, layer, aim).length > 0;
  // If a failure domain has too many masters or load balancers, also try adding one. A host that
  // also runs etcd may not be movable.
  if (layer !== 'voters') return size <= failures ? [failures + 1] : isCrowded ? [size + 1] : [];
  const odd = isCrowded || aim.wantsOddVoters ? size + 1 - (size % 2) : size;
  const sizes = [
    Math.max(odd, 2 * failures + 1),
    ...(isCrowded && failures > 1 ? [mostVoters] : []),
  ];
  return sizes.filter((each) => each > size && each <= mostVoters);
}

/**
 * Returns repair steps that add members to `layer`, in the existing failure domains or also in new
 * ones.
 */
function addMemberMoves(index: TopologyIndex, layer: LayerName, aim: RepairAim): RepairMove[] {
  const [cluster] = index.topology.etcdClusters;
  const size = membersOf(index, layer).length;
  const isStacked = cluster?.placement === 'stacked';
  if (cluster === undefined || size === 0 || (layer === 'masters' && isStacked)) return [];
  if (layer === 'balancers' && needsOtherLoadBalancing(index)) return [];
  const [crowded] = layer === 'voters' ? unmetSpreadDemands(index, layer, aim) : [];
  const places = crowded === undefined ? [] : domainsOfKind(index, crowded.kind);
  const lacking = places.length === 0 ? 0 : Math.max(0, enoughLocations - places.length);
  return largerLayerSizes(index, layer, aim).flatMap((count) =>
    [...new Set([lacking, 0])].map((added) => ({
      edit: (draft) => {
        for (let left = added; left > 0; left -= 1) proposeLocationLike(draft, places[0]!);
        for (let now = size; now < count; now += 1) {
          if (layer === 'voters') addVoter(draft, cluster);
          else growLayer(draft, layer === 'masters' ? 'control-plane' : 'load-balancer');
        }
        const addsMasters = draft.index.controlPlanes.length > index.controlPlanes.length;
        return addsMasters
          ? message(texts.masters, { count: draft.index.controlPlanes.length })
          : message(texts[layer], { count });
      },
    })),
  );
}

/** Returns repair steps that make workers masters, if more masters enlarge `layer`. */
function promoteWorkerMoves(index: TopologyIndex, layer: LayerName, aim: RepairAim): RepairMove[] {
  const isStacked = index.topology.etcdClusters[0]?.placement === 'stacked';
  if (layer !== (isStacked ? 'voters' : 'masters')) return [];
  return largerLayerSizes(index, layer, aim).map((size) => ({
    edit: (draft) => {
      const count = size - membersOf(index, layer).length;
      for (let left = count; left > 0; left -= 1) promoteWorker(draft);
      const promoted = hostsOf(draft.index, draft.index.controlPlanes.slice(-count));
      return message(texts.promote, {
        names: joinWithAnd(promoted.map(({ name }) => name)),
        count,
      });
    },
  }));
}

/**
 * Returns a move that spreads the hosts over zones, if the design must survive a zone failure but
 * has hosts without a zone.
 */
function assignZoneMoves(index: TopologyIndex, { demands }: RepairAim): RepairMove[] {
  const isDemanded = demands.some(({ kind, survive }) => kind === 'zone' && survive.zones > 0);
  const { groups, outside } = groupByDomain(index, apiComponents(index), 'zone');
  // If other hosts have zones, do not assign one to a host with a real address. Only the user knows
  // where that host is.
  const isFree =
    groups.length === 0 || hostsOf(index, outside).every((host) => hasNoRealAddress(host));
  if (!isDemanded || outside.length === 0 || !isFree) return [];
  const count = Math.max(enoughLocations, domainsOfKind(index, 'zone').length);
  const edit = (draft: DesignDraft): Message => {
    spreadOverZones(draft, count);
    return message(texts.zones, { count });
  };
  return [{ edit, namesNewLocations: domainsOfKind(index, 'zone').length === 0 }];
}

/**
 * Returns a repair step that moves hosts of `layer` out of each failure domain that has too many.
 */
function spreadHostMoves(index: TopologyIndex, layer: LayerName, aim: RepairAim): RepairMove[] {
  const demands = unmetSpreadDemands(index, layer, aim);
  const edit = (draft: DesignDraft): Message => {
    const before = draft.index;
    const members = membersOf(before, layer);
    for (const demand of demands) {
      const most = maxPerDomain(layer, members.length, demand);
      spreadLayer(draft, members, demand.kind, most);
    }
    const moved = hostsOf(draft.index, members).filter(
      ({ id, failureDomain }) => before.hosts.get(id)?.failureDomain !== failureDomain,
    );
    const namesAndPlaces = (hosts: readonly Host[]) => ({
      names: joinWithAnd(hosts.map(({ id, name }) => before.hosts.get(id)?.name ?? name)),
      places: joinWithAnd(destinationNames(before, draft.index, hosts)),
    });
    const replaced = moved.filter((host) => mustBeReplaced(before, host));
    if (replaced.length === 0) return message(moveLabel, namesAndPlaces(moved));
    const successors = joinWithAnd(renameAsNewHosts(draft, before, replaced));
    const replace = message(texts.replace, { ...namesAndPlaces(replaced), successors });
    const others = moved.filter((host) => !replaced.includes(host));
    return others.length === 0
      ? replace
      : message(texts.replaceAndMove, { replace, ...namesAndPlaces(others) });
  };
  return demands.length === 0 ? [] : [{ edit, namesNewLocations: true }];
}

/**
 * Returns the moves of one voter's host into one of `places`, which can return the majority to a
 * location whose loss is accepted. A host whose address cannot follow stays.
 */
export function majorityMoves(index: TopologyIndex, places: readonly string[]): RepairMove[] {
  const hosts = hostsOf(index, membersOf(index, 'voters')).slice(0, mostVoters);
  return places.flatMap((place) =>
    hosts.map((host) => ({
      edit: (draft) => {
        relocateHost(draft, host.id, place);
        if (mustBeReplaced(index, draft.index.hosts.get(host.id) ?? host)) draft.refuse();
        return message(moveLabel, { names: host.name, places: placeName(index, place) });
      },
    })),
  );
}

/** Whether a master or etcd member has lost its real address, without which it must join again. */
function mustBeReplaced(before: TopologyIndex, { id, addresses }: Host): boolean {
  const was = before.hosts.get(id);
  const isMember = [...before.controlPlanes, ...before.etcdMembers].some(({ host }) => host === id);
  return isMember && addresses.length === 0 && was !== undefined && !hasNoRealAddress(was);
}

/**
 * Gives hosts the next free names, and returns these. A plan can then add each new host while the
 * old one still runs.
 */
function renameAsNewHosts(
  draft: DesignDraft,
  before: TopologyIndex,
  hosts: readonly Host[],
): string[] {
  // The old hosts, whose names show the sites' codes, with the locations that the repair has added.
  const { failureDomains } = draft.index.topology;
  const old = indexTopology({ ...before.topology, failureDomains });
  const used = new Set([...usedNames(before), ...usedNames(draft.index)]);
  return hosts.map((host) => {
    const { id, failureDomain } = host;
    const like = before.hosts.get(id) ?? host;
    const name = nameForNewHost(old, roleOfHost(old, like), failureDomain, { like, used });
    used.add(name.toLowerCase());
    const also = componentsNamedAfterHost(draft.index, id);
    draft.run({ type: 'rename', id, name, also, placeholder: true });
    return name;
  });
}

/**
 * Names the locations of `moved`. One that `before` lacks is “a new zone”, because its made-up name
 * would suggest that it exists.
 */
function destinationNames(
  before: TopologyIndex,
  after: TopologyIndex,
  moved: readonly Host[],
): (string | Message)[] {
  const places = [...new Set(moved.map(({ failureDomain }) => failureDomain))];
  const outermostNew = (place: string | undefined) =>
    domainChain(after, place).findLast(({ id }) => !before.domains.has(id));
  const added = [...new Set(places.flatMap((place) => outermostNew(place) ?? []))];
  return [
    ...places.flatMap((place) => (outermostNew(place) ? [] : placeName(after, place))),
    ...[...groupBy(added, ({ kind }) => kind)].map(([kind, { length: count }]) =>
      message(count === 1 ? texts.newPlace : newPlaces, {
        count,
        kind: domainKindNoun(kind, count),
      }),
    ),
  ];
}

/**
 * Whether a rule reports that the load balancing in front of the masters is missing, incomplete or
 * cannot work.
 */
export const needsOtherLoadBalancing = memoizeWeak((index: TopologyIndex): boolean => {
  const context = ruleContext(index);
  return rules.some(
    (rule) =>
      rule.asksFront !== undefined &&
      findViolations(rule, context).some(({ violation }) =>
        rule.asksFront?.includes(violation.messageId),
      ),
  );
});

/**
 * Returns one move for each kind of load balancing that fits the design. Empty if the present load
 * balancing works.
 */
function loadBalancingMoves(
  start: TopologyIndex,
  index: TopologyIndex,
  aim: RepairAim,
): RepairMove[] {
  const isNeeded = needsOtherLoadBalancing(index) || drawbacks.pinsClientsToOneMaster(start, index);
  const fronts = (isNeeded ? suitableBalancingKinds(index) : []).map((front) =>
    front === 'dns' && aim.addsNoHost && index.loadBalancers.length === 0 ? 'dnsMasters' : front,
  );
  return fronts.map((front) => ({
    front,
    edit: (draft) => applyLoadBalancingChoice(draft, front),
  }));
}
