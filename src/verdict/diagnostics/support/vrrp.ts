import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { RuleFix } from '../rule.ts';
import { eachKeepalivedVip, type ConfiguredVip } from '../../conditions/scopes.ts';

/** Returns the keepalived VIPs that can fail over, because they have several members. */
export function failoverVips(index: TopologyIndex): ConfiguredVip[] {
  return eachKeepalivedVip.each(index).filter(({ members }) => members.length > 1);
}

export const checkLoadBalancer: RuleFix = {
  safe: 'Add a check for the local load balancer',
  patch: { check: 'load-balancer' },
};
