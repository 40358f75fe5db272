import { isOlder } from '../model/releases/release.ts';
import { freeName } from '../model/ids.ts';
import {
  answersReadyz,
  installerOf,
  isDistribution,
  shownKind,
  usualEtcdTimers,
} from '../model/installer.ts';
import { installerGap, usualKubernetesVersion } from '../model/releases/installers.ts';
import type { Cluster, Component, Endpoint, Topology } from '../model/topology.ts';
import { isImportedDesign } from '../model/unknown.ts';

/**
 * Changes what belongs to the installer, after another one was chosen: version, API port, timers of
 * etcd and health checks. An imported design says what runs, so a new value could hide a problem.
 */
export function followInstaller(before: Cluster, topology: Topology): Topology {
  const { cluster } = topology;
  if (installerOf(before) === installerOf(cluster) || isImportedDesign(topology)) return topology;
  const old = usualEtcdTimers(before);
  const checked = <Each extends Component | Endpoint>(each: Each): Each => {
    const healthCheck = checkAfter(before, cluster, each);
    return healthCheck === undefined ? each : { ...each, healthCheck };
  };
  return {
    ...topology,
    cluster: {
      ...cluster,
      kubernetesVersion: versionAfter(before, cluster),
      apiServerPort: installerOf(cluster).fixedApiPort ?? cluster.apiServerPort,
    },
    etcdClusters: topology.etcdClusters.map((each) =>
      each.heartbeatInterval === old.heartbeatInterval &&
      each.electionTimeout === old.electionTimeout
        ? { ...each, ...usualEtcdTimers(cluster) }
        : each,
    ),
    components: topology.components.map(checked),
    endpoints: withShownNames(topology).map(checked),
  };
}

function versionAfter(before: Cluster, cluster: Cluster): string {
  const { installer, kubernetesVersion: version } = cluster;
  // The same edit has set it.
  if (version !== before.kubernetesVersion) return version;
  if (version === usualKubernetesVersion(before)) return usualKubernetesVersion(cluster);
  const known = isDistribution(installer) ? installerGap(installer, version)?.known : undefined;
  // Somebody chose an older version on purpose.
  return known !== undefined && isOlder(known, version) ? known : version;
}

function checkAfter(
  before: Cluster,
  cluster: Cluster,
  element: Component | Endpoint,
): 'tcp' | 'readyz' | undefined {
  if (element.kind !== 'load-balancer' && element.kind !== 'node-proxy') return undefined;
  const [did, does] = [before, cluster].map((each) => answersReadyz(each) === true);
  if (element.software !== 'haproxy' || did === does) return undefined;
  const { healthCheck = 'readyz' } = element;
  if (does === true) return healthCheck === 'tcp' ? 'readyz' : undefined;
  return healthCheck === 'readyz' ? 'tcp' : undefined;
}

/** A name that Quorate gave must not name a program that no longer runs. */
function withShownNames({ cluster, endpoints }: Topology): Endpoint[] {
  const taken = endpoints.map(({ name }) => name);
  return endpoints.map((each) => {
    const kind = shownKind(cluster, each.kind);
    if (kind === each.kind || !/^kube-vip(?:-\d+)?$/.test(each.name)) return each;
    const name = freeName(kind, taken);
    taken.push(name);
    return { ...each, name };
  });
}
