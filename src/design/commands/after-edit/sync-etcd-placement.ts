import { etcdAccessOf, indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { installerOf } from '../../model/control-plane/installer.ts';
import type {
  ControlPlane,
  EtcdCluster,
  EtcdMember,
  Link,
  Topology,
} from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { addLinks, applyPatch, replaceElement } from '../support/patch-elements.ts';

/**
 * Certificate lifetime for external etcd, whose certificates are not renewed automatically, unlike
 * those of stacked etcd.
 */
const externalCertificateDays = 730;

/**
 * Makes etcd external if the edit took its last member off the masters, and stacked if it put the
 * last one back. It runs after every command, so `placement` and the links follow the drawing. A
 * mismatch that the design already had stays.
 */
export function syncEtcdPlacement(before: Topology, after: Topology, { type }: Command): Topology {
  // Skip a batch, because this function already ran for each of its commands. A restored version
  // must stay as it was saved.
  if (type === 'batch' || type === 'restore-version' || before.components === after.components)
    return after;
  return after.etcdClusters.reduce((topology, cluster) => {
    const old = before.etcdClusters.find(({ id }) => id === cluster.id);
    if (old === undefined) return topology;
    const [was, is] = [membersOnMasters(before, old), membersOnMasters(topology, cluster)];
    if (is === was) return topology;
    if (cluster.placement === 'stacked')
      return is === 'none' ? withExternalEtcd(topology, cluster) : topology;
    return is === 'all' && canStackInPlace(indexTopology(topology), cluster)
      ? withStackedEtcd(topology, cluster)
      : topology;
  }, after);
}

/** How many members share a host with a master. Undefined without members or masters. */
export function membersOnMasters(
  { components }: Topology,
  cluster: EtcdCluster,
): 'none' | 'some' | 'all' | undefined {
  const masters = new Set(
    components.flatMap(({ kind, host }) => (kind === 'control-plane' ? [host] : [])),
  );
  const ids = new Set(cluster.members.map(({ component }) => component));
  if (masters.size === 0 || ids.size === 0) return undefined;
  const { length } = components.filter(({ id, host }) => ids.has(id) && masters.has(host));
  return length === 0 ? 'none' : length === ids.size ? 'all' : 'some';
}

/**
 * Whether each master has one member of the cluster and uses no other etcd. Never with an installer
 * such as Kubespray, whose etcd is external also on the masters.
 */
function canStackInPlace(index: TopologyIndex, cluster: EtcdCluster): boolean {
  const hosts = new Set(clusterMembersOf(index, cluster).map(({ host }) => host));
  return (
    installerOf(index.topology.cluster).etcd?.placement !== 'external' &&
    hosts.size === cluster.members.length &&
    index.controlPlanes.every((master) => hosts.has(master.host) && canUse(index, master, cluster))
  );
}

/** Whether a master uses this cluster, or none yet. */
function canUse(index: TopologyIndex, master: ControlPlane, { id }: EtcdCluster): boolean {
  return (etcdAccessOf(index, master)?.cluster.id ?? id) === id;
}

function withExternalEtcd(topology: Topology, cluster: EtcdCluster): Topology {
  const external = withPlacement(topology, cluster, 'external');
  return addLinks(
    external,
    mastersWithoutEtcd(indexTopology(external)).map(({ id }) => ({
      kind: 'stores-in' as const,
      from: id,
      to: cluster.id,
    })),
  );
}

function withStackedEtcd(topology: Topology, cluster: EtcdCluster): Topology {
  const dropped = new Set(linksToEtcd(topology, cluster));
  const links = topology.links.filter((link) => !dropped.has(link));
  return withPlacement({ ...topology, links }, cluster, 'stacked');
}

export function withPlacement(
  topology: Topology,
  cluster: EtcdCluster,
  placement: EtcdCluster['placement'],
): Topology {
  const changed = applyPatch(cluster, placementPatch(cluster, placement)) as EtcdCluster;
  return replaceElement(topology, 'etcdClusters', cluster.id, () => changed);
}

/**
 * The properties that change with the placement. A certificate lifetime other than the usual one is
 * the user's, and stays.
 */
export function placementPatch(
  { placement: old, certificateDays: days }: EtcdCluster,
  placement: EtcdCluster['placement'],
): Readonly<Record<string, unknown>> {
  if (placement === old) return { placement };
  if (placement === 'external')
    return { placement, certificateDays: days ?? externalCertificateDays };
  return { placement, certificateDays: days === externalCertificateDays ? undefined : days };
}

/** The links from masters to a cluster or its members. */
export function linksToEtcd({ links }: Topology, { id, members }: EtcdCluster): readonly Link[] {
  const ends = new Set([id, ...members.map(({ component }) => component)]);
  return links.filter(({ kind, to }) => kind === 'stores-in' && ends.has(to));
}

/** The members of a cluster, with learners. */
export function clusterMembersOf(
  index: TopologyIndex,
  { members }: EtcdCluster,
): readonly EtcdMember[] {
  const ids = new Set(members.map(({ component }) => component));
  return index.etcdMembers.filter(({ id }) => ids.has(id));
}

export function mastersWithoutEtcd(index: TopologyIndex): readonly ControlPlane[] {
  return index.controlPlanes.filter((master) => etcdAccessOf(index, master) === undefined);
}
