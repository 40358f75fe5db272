import type { ControlPlane, Topology } from '../../../design/model/topology.ts';
import type { Living } from './living.ts';
import { isRunningCluster } from '../../../design/model/provenance/running-cluster.ts';

export type Masters = ReturnType<typeof naiveControlPlaneModel>;

/** The naive model of etcd and the masters after the given failures. */
export function naiveControlPlaneModel(
  topology: Topology,
  failed: ReadonlySet<string>,
  { reaches, sees, within, componentUp, hostOf, leaderPlaces }: Living,
) {
  const { components, etcdClusters, links } = topology;
  const isEmbedded =
    ['k3s', 'rke2'].includes(topology.cluster.installer ?? '') && !isRunningCluster(topology);
  const votersOf = (cluster: Topology['etcdClusters'][number]): string[] =>
    cluster.members.filter(({ learner }) => !learner).map(({ component }) => component);
  /** The live voters that reach the leader, including the leader. Empty without a leader. */
  const votersInQuorum = (cluster: Topology['etcdClusters'][number]): string[] => {
    const voters = votersOf(cluster);
    const live = voters.filter((id) => componentUp(id));
    const votersReachedBy = (leader: string): string[] =>
      live.filter((id) => reaches(hostOf(leader), hostOf(id)));
    const able = live.filter((id) => 2 * votersReachedBy(id).length > voters.length);
    const [leader] = [
      ...leaderPlaces.flatMap((place) =>
        able.filter((id) => hostOf(id) === place || within(hostOf(id), place)),
      ),
      ...able,
    ];
    return leader === undefined ? [] : votersReachedBy(leader);
  };
  const hasQuorum = (cluster: Topology['etcdClusters'][number]): boolean =>
    votersInQuorum(cluster).some((id) => sees(hostOf(id)));

  /** The voters that a master can use, and their cluster. Undefined without etcd. */
  const etcdAccessOf = (master: ControlPlane) => {
    // A master uses the first stacked etcd member on its own host, if there is one.
    for (const component of components) {
      if (component.host !== master.host) continue;
      for (const cluster of etcdClusters) {
        const own = cluster.members.find((member) => member.component === component.id);
        if (own === undefined || (cluster.placement !== 'stacked' && !isEmbedded)) continue;
        const routes = own.learner ? [] : [{ member: own.component, link: '' }];
        return { cluster, routes };
      }
    }
    const stores = links.filter(({ kind, from }) => kind === 'stores-in' && from === master.id);
    const clusterOf = (to: string) =>
      etcdClusters.find(
        ({ id, members }) => id === to || members.some(({ component }) => component === to),
      );
    const cluster = stores.map(({ to }) => clusterOf(to)).find((found) => found !== undefined);
    if (cluster === undefined || cluster.members.length === 0) return undefined;
    const routes = stores
      .filter(({ to }) => clusterOf(to) === cluster)
      .flatMap(({ id, to }) =>
        votersOf(cluster)
          .filter((voter) => to === cluster.id || to === voter)
          .map((member) => ({ member, link: id })),
      );
    return { cluster, routes };
  };
  const masters = components.filter((component) => component.kind === 'control-plane');
  const apiserverUp = (id: string): boolean => componentUp(id, 'kube-apiserver');
  /** The share of a master's requests that go to members without a leader. 1 if it reaches none. */
  const failingShareOf = (master: ControlPlane): number => {
    const access = etcdAccessOf(master);
    if (access === undefined) return 1;
    const reached = votersOf(access.cluster).filter(
      (id) =>
        componentUp(id) &&
        reaches(master.host, hostOf(id)) &&
        access.routes.some(({ member, link }) => member === id && !failed.has(link)),
    );
    const leaderless = reached.filter((id) => !votersInQuorum(access.cluster).includes(id));
    return reached.length === 0 ? 1 : leaderless.length / reached.length;
  };
  const isMasterUsable = (master: ControlPlane): boolean =>
    apiserverUp(master.id) && failingShareOf(master) <= 1 / 2;
  const isOutOfSpace = ({ id }: { id: string }): boolean => failed.has(`${id}:space`);
  /** Whether the master can write to etcd, which leader election needs to renew leases. */
  const canWriteToEtcd = (master: ControlPlane): boolean => {
    const access = etcdAccessOf(master);
    return isMasterUsable(master) && access !== undefined && !isOutOfSpace(access.cluster);
  };
  /** Whether the API server could answer from its cache if it cannot read etcd. */
  const canServeStaleReads = (master: ControlPlane): boolean =>
    apiserverUp(master.id) && (etcdAccessOf(master)?.routes.length ?? 0) > 0;

  return {
    masters,
    votersOf,
    inQuorum: votersInQuorum,
    quorumOf: hasQuorum,
    accessOf: etcdAccessOf,
    apiserverUp,
    usable: isMasterUsable,
    failingShare: failingShareOf,
    full: isOutOfSpace,
    writes: canWriteToEtcd,
    answersStale: canServeStaleReads,
  };
}
