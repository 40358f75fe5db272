import { indexTopology, storesInLinks, type TopologyIndex } from '../../graph/topology-index.ts';
import { clusterOfOwnMembers, ownMemberOf, witnessesOf } from '../../graph/witness.ts';
import { isPlainKubeadm } from '../../model/control-plane/installer.ts';
import { isRunningCluster } from '../../model/provenance/running-cluster.ts';
import type { Component, ControlPlane, EtcdCluster, Topology } from '../../model/topology.ts';
import { memoizeWeak } from '../../model/utils/memoize.ts';
import type { Command } from '../command.ts';
import { addLinks } from '../support/patch-elements.ts';
import { linksToEtcd, membersOnMasters, withPlacement } from './sync-etcd-placement.ts';

/**
 * Keeps the masters' links to etcd alike, because kubeadm has one endpoint list: either each master
 * uses only its own member, or all use the whole cluster. A new witness selects the first.
 */
export function syncEtcdLinks(before: Topology, after: Topology, command: Command): Topology {
  if (command.type === 'batch' || command.type === 'restore-version') return after;
  if (!isPlainKubeadm(after.cluster)) return withLinksOfOtherInstaller(before, after);
  if (!mayChangeLinks(before, after)) return after;
  const [was, is] = [indexTopology(before), indexTopology(after)];
  const own = is.clusters.get(clusterOfOwnMembers(was)?.id ?? '');
  if (own?.placement === 'external') return followOwnMembers(was, is, own, command);
  const cluster = after.etcdClusters.find(
    (each) =>
      witnessesOf(is, each).length > 0 &&
      (gotWitness(was, each) || linkedOwnMember(is, each, command)),
  );
  if (cluster === undefined) return after;
  const external = indexTopology(withPlacement(after, cluster, 'external'));
  return withEtcdLinks(external, cluster, (master) => ownMemberOf(is, master, cluster)?.id);
}

/** The files of other installers list all members, so leaving kubeadm links the masters to all. */
function withLinksOfOtherInstaller(before: Topology, after: Topology): Topology {
  if (!isPlainKubeadm(before.cluster) || isRunningCluster(after)) return after;
  const own = clusterOfOwnMembers(indexTopology(before));
  return own === undefined ? after : withEtcdLinks(indexTopology(after), own, () => own.id);
}

const mastersAndMembers = memoizeWeak((components: readonly Component[]) =>
  components.filter(({ kind }) => kind === 'control-plane' || kind === 'etcd'),
);

/** A quick test that spares most edits, such as each row of a long host list, two indexes. */
function mayChangeLinks(before: Topology, after: Topology): boolean {
  const [was, is] = [mastersAndMembers(before.components), mastersAndMembers(after.components)];
  const ids = new Set(is.map(({ host }) => host));
  const changedPlaces = ({ hosts }: Topology, other: Topology): string =>
    hosts
      .filter((host, at) => host !== other.hosts[at] && ids.has(host.id))
      .map(({ failureDomain }) => failureDomain)
      .join();
  return (
    before.links !== after.links ||
    was.length !== is.length ||
    was.some((each, at) => each !== is[at]) ||
    changedPlaces(before, after) !== changedPlaces(after, before)
  );
}

/** Whether the cluster was stacked without a witness, or had all its members on masters. */
function gotWitness(was: TopologyIndex, { id }: EtcdCluster): boolean {
  const old = was.clusters.get(id);
  if (old === undefined) return false;
  if (membersOnMasters(was.topology, old) === 'all') return true;
  const isComplete = was.controlPlanes.every((master) => ownMemberOf(was, master, old));
  return old.placement === 'stacked' && isComplete && witnessesOf(was, old).length === 0;
}

/** Whether the command gave a master its only link, to its own member. */
function linkedOwnMember(index: TopologyIndex, cluster: EtcdCluster, command: Command): boolean {
  if (command.type !== 'connect') return false;
  const ends = [command.from, command.to];
  const master = index.controlPlanes.find(({ id }) => ends.includes(id));
  if (master === undefined || storesInLinks(index, master.id).length !== 1) return false;
  return ends.includes(ownMemberOf(index, master, cluster)?.id ?? '');
}

/**
 * Links a master that got a member to it, and unlinks one that lost its member. All masters use the
 * whole cluster once the user connects one of them to it, or no master has a member left.
 */
function followOwnMembers(
  was: TopologyIndex,
  is: TopologyIndex,
  cluster: EtcdCluster,
  command: Command,
): Topology {
  const isWhole =
    (command.type === 'connect' && [command.from, command.to].includes(cluster.id)) ||
    membersOnMasters(is.topology, cluster) === 'none';
  if (isWhole) return withEtcdLinks(is, cluster, () => cluster.id);
  return withEtcdLinks(is, cluster, (master) => {
    const member = ownMemberOf(is, master, cluster)?.id;
    const old = was.controlPlanes.find(({ id }) => id === master.id);
    const isNewPair = old === undefined || ownMemberOf(was, old, cluster)?.id !== member;
    const isLinked = storesInLinks(is, master.id).some(({ to }) => to === member);
    return isNewPair || isLinked ? member : undefined;
  });
}

/** Leaves each master one link into `cluster`, or none. Masters of another cluster stay as they are. */
function withEtcdLinks(
  index: TopologyIndex,
  cluster: EtcdCluster,
  targetOf: (master: ControlPlane) => string | undefined,
): Topology {
  const { topology } = index;
  const old = new Set(linksToEtcd(topology, cluster));
  const added = index.controlPlanes.flatMap((master) => {
    const links = storesInLinks(index, master.id);
    const to = targetOf(master);
    if (to === undefined || links.some((link) => !old.has(link))) return [];
    const kept = links.find((link) => link.to === to);
    if (kept === undefined) return { kind: 'stores-in' as const, from: master.id, to };
    old.delete(kept);
    return [];
  });
  const links = topology.links.filter((link) => !old.has(link));
  return addLinks(old.size === 0 ? topology : { ...topology, links }, added);
}
