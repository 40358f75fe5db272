/**
 * How clients reach the masters. `outside`: through a load balancer that is no host of the design.
 * `on-masters` and `own-hosts`: through load balancers with a VIP, on the masters or beside them.
 * `node-proxy`: each node has its own proxy. `dns`: through a DNS name for load balancers beside
 * the masters. `dns-checked`: through a DNS name with health checks for the masters.
 */
export type GoalFront =
  | 'direct'
  | 'outside'
  | 'node-proxy'
  | 'kube-vip'
  | 'on-masters'
  | 'own-hosts'
  | 'dns'
  | 'dns-checked';

export const hasBalancerHosts = (front: GoalFront): boolean =>
  front === 'own-hosts' || front === 'dns';

/** Number of hosts by role. */
export interface HostCounts {
  readonly front: GoalFront;
  readonly masters: number;
  /** Hosts with only an etcd member. 0: etcd runs on the masters. */
  readonly etcd: number;
  /** Hosts with only a load balancer. */
  readonly balancers: number;
}

/** Number of hosts by role, with one entry for each zone. */
export interface GoalLayout {
  readonly front: GoalFront;
  readonly masters: readonly number[];
  readonly etcd: readonly number[];
  readonly balancers: readonly number[];
}

export const sum = (counts: readonly number[]): number => counts.reduce((all, n) => all + n, 0);

export function hostCountsOfLayout({ front, masters, etcd, balancers }: GoalLayout): HostCounts {
  return { front, masters: sum(masters), etcd: sum(etcd), balancers: sum(balancers) };
}

export const hostTotal = ({ masters, etcd, balancers }: HostCounts): number =>
  masters + etcd + balancers;
