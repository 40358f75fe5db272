import { endpointKindHas } from '../../../design/model/schema/endpoint-traits.ts';
import type { StructureFunction } from './structure-function.ts';
import type { Layer } from '../verdict.ts';

/** Redundancy of each layer: whether it can lose one more part and still work. */
export interface Redundancy {
  readonly endpoint: boolean;
  readonly controlPlane: boolean;
  /** For each etcd cluster, whether it can lose one more voter. False if no master uses it. */
  readonly etcd: readonly boolean[];
}

/** Returns which layers can lose one more part, after `fn.run()`. */
export function redundancyOf(fn: StructureFunction): Redundancy {
  return {
    endpoint: hasRedundantEndpoint(fn),
    controlPlane: countReachableMasters(fn) >= 2,
    etcd: fn.structure.clusters.map(
      ({ inUse, quorum }, at) => inUse && (fn.votersUp[at] ?? 0) > quorum,
    ),
  };
}

/** Returns the layers that have lost their redundancy. */
export function layersThatLostRedundancy(before: Redundancy, now: Redundancy): Layer[] {
  const lost: Layer[] = [];
  if (before.endpoint && !now.endpoint) lost.push('endpoint');
  if (before.controlPlane && !now.controlPlane) lost.push('control-plane');
  if (before.etcd.some((had, at) => had && now.etcd[at] !== true)) lost.push('etcd');
  return lost;
}

/**
 * Whether the endpoint layer is redundant. It is with two serving endpoints, two ready targets or
 * devices of one endpoint, a cloud load balancer, or a proxy on each node.
 */
function hasRedundantEndpoint(fn: StructureFunction): boolean {
  let serving = 0;
  let spare = false;
  fn.structure.endpointTargets.forEach((endpointTarget, at) => {
    const { kind, targets, homes, hasDevices = false, staysAfterFailure = false } = endpointTarget;
    if (fn.endpointTargetServes[at] !== 1 || !fn.countsForAvailability(endpointTarget)) return;
    serving += 1;
    if (staysAfterFailure) return;
    if (hasDevices) {
      if (homes.filter((home) => fn.isUp(home)).length >= 2) spare = true;
      return;
    }
    if (endpointKindHas(kind, 'balances')) spare = true;
    const ready = targets.filter((target) => {
      if (!fn.targetServes(target)) return false;
      const balancer = fn.structure.balancers[target.balancer];
      return kind !== 'vip' || (balancer !== undefined && fn.isUp(balancer.keepalived));
    });
    if (ready.length >= 2) spare = true;
  });
  return spare || serving >= 2;
}

/** Counts the usable masters that the serving endpoints can reach, including standby ones. */
function countReachableMasters(fn: StructureFunction): number {
  const behind = new Set<number>();
  const add = (master: number): void => {
    if (fn.usable[master] === 1) behind.add(master);
  };
  const addBalancer = (at: number): void => {
    const balancer = fn.structure.balancers[at];
    balancer?.masters.forEach((master, i) => {
      if (fn.isUp(balancer.links[i] ?? 0)) add(master);
    });
  };
  fn.structure.endpointTargets.forEach((endpointTarget, at) => {
    const { kind, targets } = endpointTarget;
    if (fn.endpointTargetServes[at] !== 1 || !fn.countsForAvailability(endpointTarget)) return;
    targets.forEach((target, i) => {
      if (kind === 'vip' && i !== fn.holder[at]) return;
      if (!fn.targetServes(target)) return;
      if (target.balancer >= 0) addBalancer(target.balancer);
      else add(target.master);
    });
  });
  return behind.size;
}
