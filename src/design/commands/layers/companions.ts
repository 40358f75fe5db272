import type { TopologyIndex } from '../../graph/topology-index.ts';
import { clusterOfOwnMembers } from '../../graph/witness.ts';
import { componentKinds, type Component } from '../../model/topology.ts';

/**
 * Returns the components on the same host that are added and removed together with `component`: a
 * master, its stacked etcd member, and any kind that runs on all masters and nowhere else. Empty
 * unless `component` is a master or stacked member, so a new load balancer never adds a master.
 * An external member that only its own master uses counts as stacked.
 */
export function coupledComponentsOf(
  index: TopologyIndex,
  component: Component,
): readonly Component[] {
  const isStacked = ({ id }: Component): boolean => {
    const cluster = index.clusterOfMember.get(id);
    if (cluster === undefined) return false;
    return cluster.placement === 'stacked' || cluster === clusterOfOwnMembers(index);
  };
  const there = index.componentsOnHost.get(component.host) ?? [];
  const hasMaster = there.some(({ kind }) => kind === 'control-plane');
  if (!hasMaster || (component.kind !== 'control-plane' && !isStacked(component))) return [];
  const masters = new Set(index.controlPlanes.map(({ host }) => host));
  const isOnMasters = (one: Component): boolean => {
    const all = index.topology.components.filter(({ kind }) => kind === one.kind);
    const hosts = new Set(all.map(({ host }) => host));
    return hosts.size === masters.size && all.every(({ host }) => masters.has(host));
  };
  return componentKinds.flatMap((kind) => {
    const one = there.find((each) => each.kind === kind && kind !== component.kind);
    return one !== undefined && (isStacked(one) || isOnMasters(one)) ? [one] : [];
  });
}
