import { vipEndpoints } from '../../design/graph/load-balancing.ts';
import { vipMembers, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps, type VirtualIp } from '../../design/graph/virtual-ips.ts';
import {
  vrrpSettings,
  type VrrpSettings,
} from '../../design/model/load-balancing/vrrp-settings.ts';
import type {
  Endpoint,
  EtcdCluster,
  LoadBalancer,
  VipEndpoint,
} from '../../design/model/topology.ts';
import { clusterSettings, type Scope, type Subject } from './condition.ts';

/** A scope whose problems are reported on the checked element itself. */
export function scopeOf<Element extends Subject>(
  name: string,
  each: Scope<Element>['each'],
): Scope<Element> {
  return { name, each, of: (element) => element };
}

/** Checks the design once, for settings or for several elements together. */
export const wholeDesign: Scope<TopologyIndex> = {
  each: (index) => [index],
  of: () => clusterSettings,
};

export const eachEtcdCluster = scopeOf<EtcdCluster>(
  'cluster',
  ({ topology }) => topology.etcdClusters,
);

export const eachLoadBalancer = scopeOf<LoadBalancer>(
  'loadBalancer',
  ({ loadBalancers }) => loadBalancers,
);

export const eachEndpoint = scopeOf<Endpoint>('endpoint', ({ topology }) => topology.endpoints);

/** Checks each VIP, of keepalived or kube-vip. */
export const eachVirtualIp = scopeOf<VirtualIp>('endpoint', virtualIps);

/** A VIP with its keepalived settings. */
export interface ConfiguredVip {
  readonly endpoint: VipEndpoint;
  readonly settings: VrrpSettings;
  /** The load balancers that can hold the VIP, highest priority first. */
  readonly members: readonly LoadBalancer[];
}

export const eachKeepalivedVip: Scope<ConfiguredVip> = {
  name: 'endpoint',
  each: (index) =>
    vipEndpoints(index).map((endpoint) => ({
      endpoint,
      settings: vrrpSettings(endpoint),
      members: vipMembers(index, endpoint).toSorted((a, b) => b.priority - a.priority),
    })),
  of: ({ endpoint }) => endpoint,
};
