import { endpointKindHas } from '../../design/model/schema/endpoint-traits.ts';
import type { FailureModel } from './structure/failure-model.ts';
import { layersThatLostRedundancy, redundancyOf, type Redundancy } from './structure/redundancy.ts';
import type { StructureFunction } from './structure/structure-function.ts';
import type { ApiState, ClusterState, UnavailabilityCause } from './verdict.ts';
import { linksWithFailingRequests } from './links-with-failing-requests.ts';

/**
 * Converts the results of the last run to a state. `intact` is the redundancy of the design without
 * failures. `fn` may also evaluate the structure as seen from one side of a cut.
 */
export function readClusterState(
  plan: FailureModel,
  fn: StructureFunction,
  intact: Redundancy,
  up: readonly string[],
): ClusterState {
  const causes = unavailabilityCausesOf(fn);
  const lost = fn.writable ? layersThatLostRedundancy(intact, redundancyOf(fn)) : [];
  const isServing = (at: number): boolean =>
    fn.endpointTargetServes[at] === 1 && fn.isUsedByClients(fn.structure.endpointTargets[at]!);
  const ids = (all: readonly string[], holds: (at: number) => boolean): string[] =>
    all.filter((_, at) => holds(at));
  const api = apiState(fn, lost.length > 0);
  return {
    api,
    reads: fn.serves ? 'current' : fn.stale ? 'stale' : 'none',
    cause: causes[0] ?? null,
    causes,
    failingShare: fn.serves && !fn.outOfSpace ? fn.share : 0,
    ...(api === 'partial' && { losing: linksWithFailingRequests(plan, fn) }),
    lostSpares: lost,
    etcd: plan.clusterIds.map((cluster, at) => ({
      cluster,
      voters: plan.structure.clusters[at]?.voters.length ?? 0,
      up: fn.votersUp[at] ?? 0,
      quorumSize: plan.structure.clusters[at]?.quorum ?? 1,
      quorum: fn.quorum[at] === 1,
    })),
    up,
    usableControlPlanes: ids(plan.masterIds, (at) => fn.usable[at] === 1),
    servingLoadBalancers: ids(plan.balancerIds, servingBalancerPredicate(fn)),
    servingEndpoints: ids(plan.endpointTargetIds, isServing),
    vipHolders: vipHolders(plan, fn),
    controllers: { controllerManager: fn.controllerManager, scheduler: fn.scheduler },
    outOfSpace: fn.outOfSpace ? ids(plan.clusterIds, (at) => isOutOfSpace(fn, at)) : [],
  };
}

function apiState(fn: StructureFunction, degraded: boolean): ApiState {
  if (!fn.serves || fn.outOfSpace) return 'unavailable';
  if (fn.share > 0) return 'partial';
  return degraded ? 'degraded' : 'available';
}

function isOutOfSpace(fn: StructureFunction, at: number): boolean {
  const cluster = fn.structure.clusters[at];
  return cluster !== undefined && cluster.inUse && !fn.isUp(cluster.space);
}

/** Returns why reads or writes fail. Empty if both work. */
function unavailabilityCausesOf(fn: StructureFunction): UnavailabilityCause[] {
  const noSpace: UnavailabilityCause[] = fn.outOfSpace ? ['no-space'] : [];
  return fn.serves ? noSpace : [...apiOutageCauses(fn), ...noSpace];
}

/** Why no endpoint works. */
function apiOutageCauses(fn: StructureFunction): UnavailabilityCause[] {
  const causes: UnavailabilityCause[] = [];
  const anyUp = fn.structure.endpointTargets.some(
    (endpointTarget, at) =>
      fn.endpointTargetUp[at] === 1 && fn.countsForAvailability(endpointTarget),
  );
  if (!anyUp) causes.push('no-endpoint');
  const { clusters } = fn.structure;
  const someInUse = clusters.some(({ inUse }) => inUse);
  const quorum = clusters.some(({ inUse }, at) => (inUse || !someInUse) && fn.quorum[at] === 1);
  if (!quorum) causes.push('no-quorum');
  else if (anyUp || !fn.usable.includes(1)) causes.push('no-control-plane');
  return causes;
}

/**
 * Returns a predicate: does the load balancer at this index serve clients? A VIP member also needs
 * its keepalived, unless another endpoint points to its own address.
 */
function servingBalancerPredicate(fn: StructureFunction): (at: number) => boolean {
  const inVip = new Set<number>();
  const addressed = new Set<number>();
  for (const { kind, targets } of fn.structure.endpointTargets) {
    for (const { balancer } of targets) (kind === 'vip' ? inVip : addressed).add(balancer);
  }
  return (at) => {
    const balancer = fn.structure.balancers[at];
    if (balancer === undefined || fn.balancerServes[at] !== 1) return false;
    return !inVip.has(at) || addressed.has(at) || fn.isUp(balancer.keepalived);
  };
}

function vipHolders(plan: FailureModel, fn: StructureFunction): ClusterState['vipHolders'] {
  return fn.structure.endpointTargets.flatMap((endpointTarget, at) => {
    const { kind, targets } = endpointTarget;
    const endpoint = plan.endpointTargetIds[at];
    if (endpoint === undefined || !endpointKindHas(kind, 'holders')) return [];
    const first = fn.holder[at] ?? -1;
    const target = targets[first];
    const holder =
      target === undefined
        ? undefined
        : kind === 'vip'
          ? plan.balancerIds[target.balancer]
          : plan.masterIds[target.master];
    const rivals =
      kind === 'vip' && holder !== undefined ? fn.splitBrainHolders(endpointTarget, first) : [];
    const others = rivals.flatMap((position) => plan.balancerIds[position] ?? []);
    return [
      {
        endpoint,
        holder: holder ?? null,
        ...(others.length > 0 && { others }),
        ...(!fn.isUsedByClients(endpointTarget) && { unused: true }),
      },
    ];
  });
}
