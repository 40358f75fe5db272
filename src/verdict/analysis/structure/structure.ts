import type { EndpointKind } from '../../../design/model/topology.ts';

/**
 * The design reduced to numbers: the structure function of the API over *units*, the smallest parts
 * whose failure can change a result. A failed domain or host means that all units on it have
 * failed. Simulation, tolerance, cut sets and availability all use this function.
 *
 * Unit 0 never fails. It replaces parts that a design does not have (an etcd member on the same
 * host needs no link).
 */
export const neverFails = 0;

/** A list of unit or position numbers. */
export type Numbers = Int32Array;

export interface ClusterPlan {
  /** The unit number of each voting member, by which its failure is looked up. */
  readonly voters: Numbers;
  /** The quorum size, floor(n/2)+1 of all voters, up or down. */
  readonly quorum: number;
  /** Whether any master uses the cluster. */
  readonly inUse: boolean;
  /**
   * The unit that fails when the cluster is out of space (NOSPACE alarm). etcd then accepts only
   * reads and deletes.
   */
  readonly space: number;
}

/** A connection of a kube-apiserver, with the voters that it can use while the link is up. */
export interface EtcdRoute {
  readonly link: number;
  readonly voters: Numbers;
}

export interface MasterPlan {
  readonly apiserver: number;
  /** Position in {@link Structure.clusters}, or -1 without etcd. */
  readonly cluster: number;
  readonly routes: readonly EtcdRoute[];
  /** During a cut: the share of its requests that go to voters without a leader, and fail. */
  readonly failingShare?: number;
  /**
   * The unit number of kube-controller-manager. Like kube-scheduler, it uses the API server on its
   * own host (k/k PR 94398).
   */
  readonly controllerManager: number;
  readonly scheduler: number;
}

export interface BalancerPlan {
  /** Whether this is the proxy on each node, so that each side of a partition has its own. */
  readonly isOnEachNode?: boolean;
  readonly proxy: number;
  readonly keepalived: number;
  /**
   * The health check. `port` detects a stopped kube-apiserver, `readyz` also one that has lost
   * etcd, and `nothing` detects no failure.
   */
  readonly checks: 'readyz' | 'port' | 'nothing';
  /** Whether it can report to keepalived that no master is available. */
  readonly reportsBackends: boolean;
  /** Positions in {@link Structure.masters}, the active ones first. */
  readonly masters: Numbers;
  readonly links: Numbers;
  /**
   * Number of active masters. The others are standby, and used only if all active ones are down.
   */
  readonly actives: number;
}

/** The kinds of endpoint in the model. `cloud-lb` also covers external load balancers. */
export type EndpointTargetKind = Exclude<EndpointKind, 'external-lb'>;

/** An API endpoint, or the component that clients use instead. */
export interface EndpointPlan {
  readonly kind: EndpointTargetKind;
  readonly unit: number;
  /**
   * A unit that is down if clients are not configured to use the endpoint. The endpoint then does
   * not count, even if it works.
   */
  readonly clients: number;
  /**
   * Only clients outside the cluster use this endpoint, because nodes have their own proxies. It
   * does not affect the state of the API.
   */
  readonly isForOutsiders?: boolean;
  /** VIP only: the firewalls and faults that block VRRP between its members. */
  readonly walls?: readonly Wall[];
  /**
   * The holder keeps the VIP after its proxy (with kube-vip, its kube-apiserver) has failed,
   * because no health check releases it.
   */
  readonly staysAfterFailure?: boolean;
  /**
   * VIP only: keepalived releases the VIP if its load balancer reports that no master is available.
   */
  readonly checksBackends?: boolean;
  /**
   * Cloud load balancer only: it checks the port instead of `/readyz`, so it keeps using a master
   * that has lost etcd.
   */
  readonly checksPort?: boolean;
  /** DNS name only: it resolves to the addresses that pass `/readyz`, or to all if none does. */
  readonly checksReadyz?: boolean;
  /**
   * The units of a cloud load balancer's zones or devices. It is up while one of them is. Empty if
   * its location is unknown.
   */
  readonly homes: Numbers;
  /**
   * Whether `homes` has one unit for each device of an external load balancer. A network cut can
   * separate the devices, and failover needs two.
   */
  readonly hasDevices?: boolean;
  /**
   * Targets of the endpoint. For a VIP, its members in holding order. For kube-vip, the masters in
   * member order. For a direct endpoint, its only target. For the proxies on the nodes, one load
   * balancer that stands for all of them.
   */
  readonly targets: readonly TargetPlan[];
}

/**
 * A barrier that blocks VRRP while `unit` is down. A load balancer on each of its sides then holds
 * the VIP.
 */
export interface Wall {
  readonly unit: number;
  /** Side of each load balancer, by its position in {@link Structure.balancers}. */
  readonly sides: Numbers;
}

export interface TargetPlan {
  /** Index of the target in {@link Structure.balancers}, or -1 if it is a master. */
  readonly balancer: number;
  /** Index of the target in {@link Structure.masters}, or -1 if it is a load balancer. */
  readonly master: number;
  readonly link: number;
  /**
   * For a kube-vip endpoint, the kube-vip process of the master, which must run to hold the
   * address. Otherwise {@link neverFails}.
   */
  readonly kubeVip: number;
}

export interface Structure {
  readonly unitCount: number;
  /** Units that never work, because of a problem that a rule reports. Once for each problem. */
  readonly broken: Numbers;
  readonly clusters: readonly ClusterPlan[];
  readonly masters: readonly MasterPlan[];
  readonly balancers: readonly BalancerPlan[];
  readonly endpointTargets: readonly EndpointPlan[];
}
