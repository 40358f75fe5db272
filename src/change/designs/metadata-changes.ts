import { isServiceHost } from '../../design/graph/cluster-part.ts';
import { applyPatch } from '../../design/commands/support/patch-elements.ts';
import {
  domainChain,
  indexTopology,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import type {
  Cluster,
  Component,
  Endpoint,
  EtcdCluster,
  Host,
  Topology,
} from '../../design/model/topology.ts';
import { sortElementsLike } from '../compare/designs-differ.ts';
import { settingsTreatedAs } from '../compare/setting-treatments.ts';

/**
 * Returns the running design with all parts of the target design that need no change on a host:
 * names of domains, hardware facts, assumptions, checks and the layout. Hosts keep their locations.
 */
export function withMetadataChanges(now: Topology, goal: Topology): Topology {
  const hosts = new Map(goal.hosts.map((host) => [host.id, host]));
  const index = indexTopology(goal);
  const domainIdsOf = ({ failureDomain }: Host): string[] =>
    domainChain(index, failureDomain).map(({ id }) => id);
  const places = new Set(goal.failureDomains.map(({ id }) => id));
  const cluster: Record<string, unknown> = { ...goal.cluster };
  for (const key of settingsTreatedAs('running')) {
    delete cluster[key];
    if (now.cluster[key] !== undefined) cluster[key] = now.cluster[key];
  }
  return {
    ...goal,
    cluster: cluster as Cluster,
    failureDomains: [
      ...goal.failureDomains,
      ...now.failureDomains.filter(({ id }) => !places.has(id)),
    ],
    hosts: withTargetServiceHosts(now, index).map((host) => {
      const wanted = hosts.get(host.id) ?? host;
      const { failureDomain } = host;
      // Adopts the target's location if it only adds detail: the host had none, or is now in a rack
      // of the same zone.
      if (failureDomain === undefined || domainIdsOf(wanted).includes(failureDomain)) return wanted;
      return { ...wanted, failureDomain };
    }),
    components: withTargetDescriptions(now.components, goal.components),
    etcdClusters: now.etcdClusters.map((cluster) => {
      const wanted = goal.etcdClusters.find(({ id }) => id === cluster.id);
      return wanted === undefined ? cluster : { ...wanted, ...runtimeEtcdSettings(cluster) };
    }),
    endpoints: withTargetDescriptions(now.endpoints, goal.endpoints).map((each) =>
      withTargetDevices(each, goal),
    ),
    links: now.links,
  };
}

/** Adds, moves and removes the hosts that only run a service, because no step installs them. */
function withTargetServiceHosts(now: Topology, goal: TopologyIndex): Host[] {
  const running = indexTopology(now);
  const updated = now.hosts.flatMap((host) => {
    const wanted = goal.hosts.get(host.id);
    if (!isServiceHost(running, host)) return host;
    return wanted === undefined ? [] : isServiceHost(goal, wanted) ? wanted : host;
  });
  const added = goal.topology.hosts.filter(
    (host) => !running.hosts.has(host.id) && isServiceHost(goal, host),
  );
  return [...updated, ...added];
}

/**
 * Fills the running design's missing addresses and interfaces from the target design, and takes its
 * `checks` and order, so that these cause no differences between their files.
 */
export function fillBlanksFromTarget(now: Topology, goal: Topology): Topology {
  const wanted = new Map(goal.hosts.map((host) => [host.id, host]));
  const hosts = now.hosts.map((host): Host => {
    const { addresses, interface: device } = wanted.get(host.id) ?? host;
    return {
      ...host,
      addresses: host.addresses.length > 0 ? host.addresses : addresses,
      interface: host.interface || device,
    };
  });
  return sortElementsLike(goal, { ...now, hosts, checks: goal.checks });
}

/**
 * Copies the devices and failover settings of an external load balancer from `goal`. They need no
 * step, because they change nothing on the hosts.
 */
function withTargetDevices(endpoint: Endpoint, goal: Topology): Endpoint {
  const wanted = goal.endpoints.find(({ id }) => id === endpoint.id);
  if (endpoint.kind !== 'external-lb' || wanted?.kind !== 'external-lb') return endpoint;
  const { devices, takeover, siteFailover } = wanted;
  return applyPatch(endpoint, { devices, takeover, siteFailover }) as Endpoint;
}

/** Returns the settings that affect a running etcd cluster, and its members. */
function runtimeEtcdSettings(cluster: EtcdCluster) {
  const { placement, version, members, options } = cluster;
  const { heartbeatInterval, electionTimeout, quotaBackendBytes } = cluster;
  return {
    placement,
    version,
    members,
    options,
    heartbeatInterval,
    electionTimeout,
    quotaBackendBytes,
  };
}

/** Returns the running elements with their names and availabilities from the target design. */
function withTargetDescriptions<T extends Component | Endpoint>(
  now: readonly T[],
  goal: readonly T[],
): T[] {
  const wanted = new Map(goal.map((element) => [element.id, element]));
  return now.map((element) => {
    const other = wanted.get(element.id);
    if (other === undefined) return element;
    const renamed: T = { ...element, name: other.name };
    delete (renamed as { availability?: number }).availability;
    return 'availability' in other ? { ...renamed, availability: other.availability } : renamed;
  });
}
