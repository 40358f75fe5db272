import type { EtcdCluster, ProgramOption } from '../../design/model/topology.ts';
import { topology, type TopologyBuilder } from '../topology-builder.ts';

/** Converts flags from an object to the format of the topology. */
export function toProgramOptions(values: Readonly<Record<string, string>>): ProgramOption[] {
  return Object.entries(values).map(([name, value]) => ({ name, value }));
}

/** Sets properties of the (first) etcd cluster. */
export function withEtcdClusterPatch(
  design: TopologyBuilder,
  patch: Partial<EtcdCluster>,
): TopologyBuilder {
  return design.with(({ etcdClusters: [cluster] }) => {
    if (cluster) Object.assign(cluster, patch);
  });
}

/** Three masters, three members `etcd-1` … at 10.0.0.14 and up, two load balancers with a VIP. */
export function externalEtcd(patch: Partial<EtcdCluster> = {}): TopologyBuilder {
  const design = topology().controlPlanes(3).externalEtcd(3).loadBalancers(2).vip('10.0.0.100');
  return withEtcdClusterPatch(design, patch);
}

/** Three masters `master-1` … at 10.0.0.11 and up with a member each, two load balancers with a VIP. */
export function stackedEtcdDesign(patch: Partial<EtcdCluster> = {}): TopologyBuilder {
  return withEtcdClusterPatch(topology().stacked(3).loadBalancers(2).vip('10.0.0.100'), patch);
}
