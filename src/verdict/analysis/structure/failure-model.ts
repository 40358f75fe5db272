import { proxyBehindDirect } from '../../../design/graph/endpoint-target.ts';
import { effectiveNodeProxy } from '../../../design/graph/node-proxy.ts';
import { quorumSize } from '../../../design/graph/quorum.ts';
import {
  etcdAccessOf,
  controlPlaneBackendsOf,
  storesInLinks,
  votersOf,
  type EtcdAccess,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import { partId } from '../../../design/model/ids.ts';
import { hasProxy } from '../../../design/model/load-balancing/load-balancer-settings.ts';
import { isDisabledByFault, configFaultsOf, type Stop } from '../../conditions/stops.ts';
import { hasFault } from '../../../design/model/provenance/faults.ts';
import { nodeProxyAsBalancer } from '../../../design/model/load-balancing/node-proxy.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import type {
  ControlPlane,
  EtcdCluster,
  Link,
  LoadBalancer,
  NodeProxy,
} from '../../../design/model/topology.ts';
import { modelEndpoints, vipStaysOnFailedHolder } from './endpoint-targets.ts';
import {
  neverFails,
  type BalancerPlan,
  type ClusterPlan,
  type MasterPlan,
  type Numbers,
  type EtcdRoute,
  type Structure,
} from './structure.ts';
import { kubeVipMembers, etcdNoSpaceId, UnitTable } from './units.ts';
import { installedEtcdAccess } from '../../../design/graph/embedded-etcd.ts';

/**
 * A design compiled for failure analysis. The `…Ids` lists map positions in `structure` back to
 * element IDs.
 */
export interface FailureModel {
  readonly index: TopologyIndex;
  readonly structure: Structure;
  readonly units: UnitTable;
  readonly clusterIds: readonly string[];
  readonly masterIds: readonly string[];
  readonly balancerIds: readonly string[];
  readonly endpointTargetIds: readonly string[];
  /** The configuration faults, each with the units that it permanently disables. */
  readonly stops: readonly { readonly stop: Stop; readonly units: Numbers }[];
}

/** Returns the failure model of a design, cached for each index. */
export const failureModelOf = memoizeWeak(buildFailureModel);

function buildFailureModel(index: TopologyIndex): FailureModel {
  const units = new UnitTable(index);
  const clusterList = [...index.clusters.values()];
  const masterList = index.controlPlanes;
  const balancerList = index.loadBalancers;

  const voterUnits = new Map<string, number>();
  const votersIn = new Map<EtcdCluster, Numbers>();
  for (const cluster of clusterList) {
    const numbers = new Set(
      votersOf(index, cluster).map(({ id, host }) => {
        const unit = voterUnits.get(id) ?? units.addOnHost(host, [id]);
        voterUnits.set(id, unit);
        units.markRelevant(id);
        return unit;
      }),
    );
    votersIn.set(cluster, Int32Array.from(numbers));
  }

  const linkUnits = new Map<string, number>();
  const linkUnit = ({ id }: Link): number => {
    const unit = linkUnits.get(id) ?? units.addWithoutLocation(id);
    linkUnits.set(id, unit);
    return unit;
  };

  const runKubeVip = new Set(kubeVipMembers(index));
  const outliving = new Set(
    index.topology.endpoints.flatMap((each) =>
      each.kind === 'kube-vip' && isDisabledByFault(index, partId(each.id, 'check'))
        ? each.members
        : [],
    ),
  );
  const kubeVips = new Map<string, number>();
  const inUse = new Set<EtcdCluster>();
  const masters = masterList.map((component): MasterPlan => {
    units.markRelevant(component.id);
    const apiserver = units.addOnHost(component.host, [
      component.id,
      partId(component.id, 'kube-apiserver'),
    ]);
    const { id, host } = component;
    const processUnit = (name: string): number => units.addOnHost(host, [id, partId(id, name)]);
    const controllerManager = processUnit('kube-controller-manager');
    const scheduler = processUnit('kube-scheduler');
    if (outliving.has(id)) kubeVips.set(id, units.addOnHost(host, [partId(id, 'kube-vip')]));
    else if (runKubeVip.has(id)) kubeVips.set(id, processUnit('kube-vip'));
    const access = installedEtcdAccess(index, component);
    const controllers = { controllerManager, scheduler };
    if (access === undefined) return { apiserver, cluster: -1, routes: [], ...controllers };
    const { cluster } = access;
    inUse.add(cluster);
    const voters = votersIn.get(cluster) ?? new Int32Array(0);
    return {
      apiserver,
      cluster: clusterList.indexOf(cluster),
      routes: etcdRoutesOf(index, units, component, access, voters, voterUnits, linkUnit),
      ...controllers,
    };
  });

  const master = new Map(masterList.map(({ id }, at) => [id, at]));
  const implied = proxyBehindDirect(index);
  const proxies = implied
    ? [implied]
    : index.topology.endpoints.filter((each) => each.kind === 'node-proxy');
  const balancers = [
    ...balancerList.map((component) =>
      modelLoadBalancer(index, units, component, master, linkUnit),
    ),
    ...proxies.map((proxy) => modelNodeProxy(index, proxy, master, linkUnit)),
  ];
  const balancer = new Map([...balancerList, ...proxies].map(({ id }, at) => [id, at]));
  const endpointTargets = modelEndpoints(index, units, {
    master,
    balancer,
    link: linkUnit,
    kubeVip: kubeVips,
  });

  const clusters = clusterList.map((cluster): ClusterPlan => {
    const voters = votersIn.get(cluster) ?? new Int32Array(0);
    return {
      voters,
      quorum: quorumSize(voters.length),
      inUse: inUse.has(cluster),
      space: units.addWithoutLocation(etcdNoSpaceId(cluster.id)),
    };
  });
  const stops = configFaultsOf(index).flatMap((stop) => {
    const found = new Set(stop.ids.flatMap((id) => [...units.unitsFailingWith(id)]));
    return found.size === 0 ? [] : [{ stop, units: Int32Array.from(found) }];
  });
  return {
    index,
    stops,
    structure: {
      unitCount: units.count,
      broken: Int32Array.from(stops.flatMap((each) => [...each.units])),
      clusters,
      masters,
      balancers,
      endpointTargets: endpointTargets.plans,
    },
    units,
    clusterIds: clusterList.map(({ id }) => id),
    masterIds: masterList.map(({ id }) => id),
    balancerIds: balancerList.map(({ id }) => id),
    endpointTargetIds: endpointTargets.ids,
  };
}

/**
 * Returns the voters that a kube-apiserver can use, with the link to each. A stacked API server
 * uses only the member on its own host. Learners are left out, because they answer no linearizable
 * requests.
 */
function etcdRoutesOf(
  index: TopologyIndex,
  units: UnitTable,
  component: ControlPlane,
  access: EtcdAccess,
  voters: Numbers,
  voterUnits: ReadonlyMap<string, number>,
  linkUnit: (link: Link) => number,
): EtcdRoute[] {
  const isVoter = new Set(voters);
  const routeIfVoter = (id: string, link: number): EtcdRoute[] => {
    const unit = voterUnits.get(id);
    return unit !== undefined && isVoter.has(unit) ? [{ link, voters: Int32Array.of(unit) }] : [];
  };
  if (access.placement === 'stacked') {
    return access.members.flatMap(({ id }) => routeIfVoter(id, neverFails));
  }
  // A stacked master has no links, even if its installer gives it all voters.
  if (etcdAccessOf(index, component)?.placement === 'stacked')
    return voters.length === 0 ? [] : [{ link: neverFails, voters }];
  return storesInLinks(index, component.id).flatMap((link): EtcdRoute[] => {
    const target = index.clusters.get(link.to) ?? index.clusterOfMember.get(link.to);
    if (target !== access.cluster) return [];
    const blockedConnection = (member: string): string | undefined => {
      const connection = partId(component.id, member);
      return isDisabledByFault(index, connection) ? connection : undefined;
    };
    const routeTo = (member: string): EtcdRoute[] => {
      const connection = blockedConnection(member);
      return routeIfVoter(
        member,
        connection ? units.addWithoutLocation(link.id, connection) : linkUnit(link),
      );
    };
    if (link.to !== target.id) return routeTo(link.to);
    if (access.members.some(({ id }) => blockedConnection(id))) {
      return access.members.flatMap(({ id }) => routeTo(id));
    }
    return voters.length === 0 ? [] : [{ link: linkUnit(link), voters }];
  });
}

function modelLoadBalancer(
  index: TopologyIndex,
  units: UnitTable,
  balancer: LoadBalancer,
  master: ReadonlyMap<string, number>,
  linkUnit: (link: Link) => number,
): BalancerPlan {
  const { id, host, software } = balancer;
  units.markRelevant(id);
  const proxy = units.addOnHost(host, [id, partId(id, 'proxy')]);
  // If a load balancer fails, its proxy does. Whether keepalived goes on running matters only if it
  // would then keep the VIP. Otherwise keepalived is treated as failed too, so that the VIP moves
  // as from a failed host.
  const stays =
    hasProxy(balancer) &&
    (index.vipsOf.get(id) ?? []).some((vip) => vipStaysOnFailedHolder(index, vip));
  const keepalived = units.addOnHost(host, [...(stays ? [] : [id]), partId(id, 'keepalived')]);
  return {
    proxy,
    keepalived,
    checks: effectiveHealthCheck(balancer),
    reportsBackends: software !== 'nginx',
    ...modelBackends(index, id, master, linkUnit),
  };
}

/**
 * The proxies on all nodes as one load balancer. If one of them fails, only its own node loses the
 * API.
 */
function modelNodeProxy(
  index: TopologyIndex,
  proxy: NodeProxy,
  master: ReadonlyMap<string, number>,
  linkUnit: (link: Link) => number,
): BalancerPlan {
  return {
    isOnEachNode: true,
    proxy: neverFails,
    keepalived: neverFails,
    checks: effectiveHealthCheck(nodeProxyAsBalancer(effectiveNodeProxy(index, proxy))),
    reportsBackends: false,
    // The link of a `direct` endpoint is for outside clients. The proxy finds all masters itself.
    ...(index.endpoints.get(proxy.id)?.kind !== 'node-proxy'
      ? {
          masters: Int32Array.from(master.values()),
          links: new Int32Array(master.size).fill(neverFails),
          actives: master.size,
        }
      : modelBackends(index, proxy.id, master, linkUnit)),
  };
}

function modelBackends(
  index: TopologyIndex,
  id: string,
  master: ReadonlyMap<string, number>,
  linkUnit: (link: Link) => number,
): Pick<BalancerPlan, 'masters' | 'links' | 'actives'> {
  const backends = controlPlaneBackendsOf(index, id).flatMap(({ component, link }) => {
    const position = master.get(component.id);
    return position === undefined
      ? []
      : [{ position, link: linkUnit(link), active: link.mode === 'active' }];
  });
  const actives = backends.filter(({ active }) => active);
  const ordered = [...actives, ...backends.filter(({ active }) => !active)];
  return {
    masters: Int32Array.from(ordered, ({ position }) => position),
    links: Int32Array.from(ordered, ({ link }) => link),
    // If all links are standby, the load balancer itself is the standby one and uses all masters.
    actives: actives.length === 0 ? ordered.length : actives.length,
  };
}

/**
 * Returns the health check that a load balancer really does. Open-source NGINX has only passive
 * checks, so it gets `port` whatever is configured.
 */
function effectiveHealthCheck(balancer: LoadBalancer): BalancerPlan['checks'] {
  if (hasFault(balancer, 'masters-unchecked')) return 'nothing';
  return balancer.software !== 'nginx' && balancer.healthCheck === 'readyz' ? 'readyz' : 'port';
}
