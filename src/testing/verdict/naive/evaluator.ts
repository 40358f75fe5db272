import type { Topology } from '../../../design/model/topology.ts';
import { livenessQueries, type NaiveView, type NaivePlace } from './living.ts';
import { naiveControlPlaneModel } from './masters.ts';
import { evaluateApiEndpoints } from './endpoint-results.ts';
import { isRunningCluster } from '../../../design/model/provenance/running-cluster.ts';

/**
 * A second, slow implementation of “survives”, directly on the topology. Tests compare the engine
 * with it. The two share no code.
 */
export interface NaiveState {
  api: 'available' | 'degraded' | 'partial' | 'unavailable';
  reads: 'current' | 'stale' | 'none';
  causes: string[];
  share: number;
  up: string[];
  usable: string[];
  quorum: boolean[];
  holders: (string | null)[];
  controllers: { controllerManager: boolean; scheduler: boolean };
  outOfSpace: string[];
}

/**
 * The cluster's state by the slow reference model. With `side`, the hosts outside that side of a
 * network partition count as failed.
 */
export function naiveClusterState(
  topology: Topology,
  failed: ReadonlySet<string>,
  side?: ReadonlySet<string>,
): NaiveState {
  return markIfDegraded(topology, evaluateClusterState(topology, failed, { side }));
}

/** State seen by a client on a host, if some hosts cannot reach each other directly. */
export function naiveStateForClient(
  topology: Topology,
  failed: ReadonlySet<string>,
  view: NaiveView,
): NaiveState {
  return markIfDegraded(topology, evaluateClusterState(topology, failed, { view }));
}

function markIfDegraded(
  topology: Topology,
  now: ReturnType<typeof evaluateClusterState>,
): NaiveState {
  const { spares: before } = evaluateClusterState(topology, new Set(), {});
  const degraded =
    (before.endpoint && !now.spares.endpoint) ||
    (before.masters && !now.spares.masters) ||
    before.etcd.some((spare, i) => spare && !now.spares.etcd[i]);
  const { spares: _, ...state } = now;
  return state.api === 'available' && degraded ? { ...state, api: 'degraded' } : state;
}

/**
 * Extends `failed` for k3s, where a master and its stacked etcd member are one process and fail
 * together.
 */
function withK3sServersFailed(
  topology: Topology,
  failed: ReadonlySet<string>,
): ReadonlySet<string> {
  const { cluster, components, etcdClusters } = topology;
  if (cluster.installer !== 'k3s') return failed;
  const stacked = etcdClusters.flatMap(({ placement, members }) =>
    placement === 'stacked' || !isRunningCluster(topology)
      ? members.map(({ component }) => component)
      : [],
  );
  const all = new Set(failed);
  for (const master of components.filter(({ kind }) => kind === 'control-plane')) {
    const parts = components.filter(
      ({ id, kind, host }) =>
        host === master.host && (kind === master.kind || stacked.includes(id)),
    );
    const processes = ['', ':kube-apiserver', ':kube-controller-manager', ':kube-scheduler'];
    if (parts.some(({ id }) => processes.some((process) => failed.has(id + process))))
      for (const { id } of parts) all.add(id);
  }
  return all;
}

function evaluateClusterState(topology: Topology, given: ReadonlySet<string>, place: NaivePlace) {
  const failed = withK3sServersFailed(topology, given);
  const { hosts, components, etcdClusters, endpoints } = topology;
  const alive = livenessQueries(topology, failed, place);
  const { reaches, clientReaches, sees, hostUp, componentUp, hostOf } = alive;
  const control = naiveControlPlaneModel(topology, failed, alive);
  const { masters, votersOf, inQuorum, quorumOf, accessOf, usable, full, writes } = control;
  const atEndpoints = evaluateApiEndpoints(topology, failed, alive, control);
  // Counts only the per-node proxies if there are any, because the nodes then use no other
  // endpoint.
  const ofNodes = atEndpoints.filter((_, i) => endpoints[i]?.kind === 'node-proxy');
  const served = ofNodes.length > 0 ? ofNodes : atEndpoints;
  /** Whether a host reaches exactly the same hosts as the client. */
  const hasSameReachAsClient = (host: string): boolean =>
    place.view === undefined || hosts.every(({ id }) => reaches(host, id) === clientReaches(id));
  const serving = served.filter(({ serves }) => serves);
  const share = serving.length > 0 ? Math.min(...serving.map((each) => each.share)) : 0;
  const usableIds = masters
    .filter((master) => usable(master) && sees(master.host))
    .map(({ id }) => id);
  const used = etcdClusters.filter((cluster) =>
    masters.some((master) => accessOf(master)?.cluster === cluster),
  );
  const anyQuorum = (used.length > 0 ? used : etcdClusters).some(quorumOf);
  const anyUp = served.some(({ up }) => up);
  const causes: string[] = [];
  if (serving.length === 0) {
    if (!anyUp) causes.push('no-endpoint');
    if (!anyQuorum) causes.push('no-quorum');
    if (anyQuorum && (anyUp || usableIds.length === 0)) causes.push('no-control-plane');
  }
  const outOfSpace = used.filter(full).map(({ id }) => id);
  if (outOfSpace.length > 0) causes.push('no-space');
  const isProcessWorking = (process: string): boolean =>
    masters.some(
      (master) => writes(master) && sees(master.host) && componentUp(master.id, process),
    );
  return {
    api: (serving.length === 0 || outOfSpace.length > 0
      ? 'unavailable'
      : share > 0
        ? 'partial'
        : 'available') as NaiveState['api'],
    reads: (serving.length > 0
      ? 'current'
      : served.some(({ stale }) => stale)
        ? 'stale'
        : 'none') as NaiveState['reads'],
    causes,
    share: outOfSpace.length > 0 ? 0 : share,
    up: [
      ...hosts.map(({ id }) => id).filter((id) => hostUp(id) && hasSameReachAsClient(id)),
      ...components
        .map(({ id }) => id)
        .filter((id) => componentUp(id) && hasSameReachAsClient(hostOf(id))),
    ],
    usable: usableIds,
    quorum: etcdClusters.map(quorumOf),
    holders: endpoints.flatMap(({ kind }, i) =>
      kind === 'vip' || kind === 'kube-vip' ? [atEndpoints[i]?.holder ?? null] : [],
    ),
    controllers: {
      controllerManager: isProcessWorking('kube-controller-manager'),
      scheduler: isProcessWorking('kube-scheduler'),
    },
    outOfSpace,
    spares: {
      endpoint: serving.length > 1 || serving.some(({ spare }) => spare),
      masters: new Set(serving.flatMap((each) => each.masters)).size > 1,
      etcd: etcdClusters.map((cluster) => {
        const needed = Math.floor(votersOf(cluster).length / 2) + 1;
        return used.includes(cluster) && quorumOf(cluster) && inQuorum(cluster).length > needed;
      }),
    },
  };
}
