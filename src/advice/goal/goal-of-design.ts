import { shareLayer2 } from '../../design/graph/segments.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { hasAnyRealAddress } from '../../design/model/provenance/placeholder-network.ts';
import { survivalGoalOf, type ZoneKind } from '../../design/model/requirements/survival-goal.ts';
import { hasContent } from '../../design/model/has-content.ts';
import type { Topology } from '../../design/model/topology.ts';
import { mostGoalZones, usualGoal, withZoneKind, zonesNamed, type Goal } from './goal.ts';
import { zoneKinds } from '../../design/model/schema/checks.ts';

/**
 * Derives a `Goal` from an existing design: the failures to survive, its zones, environment and
 * network.
 */
export function goalOfDesign(topology: Topology): Goal {
  if (!hasContent(topology)) return usualGoal;
  const { checks, cluster, failureDomains, network } = topology;
  const { survive, kind: stored } = survivalGoalOf(checks);
  const isDrawn = (kind: ZoneKind): boolean => failureDomains.some((each) => each.kind === kind);
  const drawn = isDrawn('rack') && !isDrawn('zone') ? 'rack' : 'zone';
  const demand = {
    survive,
    kind: zoneKinds.find((each) => checks.goal && each === stored) ?? drawn,
  };
  const places = failureDomains.filter(({ kind }) => kind === demand.kind);
  const names = places.slice(0, mostGoalZones).map(({ name }) => name);
  const { roundTripTimes } = network;
  // A template's VLAN is not an answer about the hosts that the user may paste into the finder.
  const isJoined = shareLayer2(indexTopology(topology), places);
  const sharedNetwork = isJoined === true && !hasAnyRealAddress(topology) ? undefined : isJoined;
  const ids = new Set(places.map(({ id }) => id));
  const trips = roundTripTimes.flatMap(({ from, to, milliseconds }) =>
    ids.has(from) && ids.has(to) ? [milliseconds] : [],
  );
  return {
    ...withZoneKind(usualGoal, demand.kind),
    ...demand,
    ...(names.length > 0 && { zones: zonesNamed(names) }),
    ownBalancer: topology.endpoints.some(({ kind }) => kind === 'external-lb'),
    ...(cluster.installer && { installer: cluster.installer }),
    environment: cluster.environment,
    nodes: cluster.plannedNodes ?? usualGoal.nodes,
    sharedNetwork,
    roundTrip: trips.length === 0 ? undefined : Math.max(...trips),
  };
}
