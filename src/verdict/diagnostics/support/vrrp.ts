import { vipMembers, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { LoadBalancer, VipEndpoint } from '../../../design/model/topology.ts';
import {
  vrrpSettings,
  type VrrpSettings,
} from '../../../design/model/load-balancing/vrrp-settings.ts';
import type { RuleFix } from '../rule.ts';
import { vipEndpoints } from '../../../design/graph/load-balancing.ts';

/** A VIP with its keepalived settings. */
export interface ConfiguredVip {
  readonly endpoint: VipEndpoint;
  readonly settings: VrrpSettings;
  /** The load balancers that can hold the VIP, highest priority first. */
  readonly members: readonly LoadBalancer[];
}

export function configuredVips(index: TopologyIndex): ConfiguredVip[] {
  return vipEndpoints(index).map((endpoint) => ({
    endpoint,
    settings: vrrpSettings(endpoint),
    members: vipMembers(index, endpoint).toSorted((a, b) => b.priority - a.priority),
  }));
}

/** Returns the keepalived VIPs that can fail over, because they have several members. */
export function failoverVips(index: TopologyIndex): ConfiguredVip[] {
  return configuredVips(index).filter(({ members }) => members.length > 1);
}

export const checkLoadBalancer: RuleFix = {
  safe: 'Add a check for the local load balancer',
  patch: { check: 'load-balancer' },
};
