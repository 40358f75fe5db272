import {
  controlPlaneBackendsOf,
  hostOf,
  nodeAddress,
  type TopologyIndex,
} from '../../../../design/graph/topology-index.ts';
import {
  secondsToMarkDown,
  loadBalancerSettings,
} from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import { subnetOf } from '../../../../design/graph/virtual-ips.ts';
import { ruleOnFailoverVip } from '../../support/rule-on.ts';

/**
 * Reports only if the load balancers and masters are in different declared subnets, so that a
 * router is certainly between them.
 */
export const rule = ruleOnFailoverVip({
  id: 'lb/no-backend-check',
  severity: 'info',
  title: 'VIP can stay on an isolated load balancer',
  says: {
    routed:
      '“{endpoint}” and the masters are in different subnets. If a load balancer loses its route to the masters, it keeps the VIP, because the health check only tests that the load balancer is running.',
  },
  why: 'If the masters are behind a router, a load balancer can lose its connection to them but still reach the other load balancers. If the health check tests only the local process, the VIP does not fail over.',
  remedy:
    'Make the VIP health check also test that a master is reachable (/ready on 127.0.0.1:8405). This check must react more slowly than HAProxy’s own checks.',
  field: 'check',
  references: ['Quorate, simulation of a cut between load balancers and masters'],
  wrong: ({ endpoint, settings, members }, { index }) =>
    settings.check === 'load-balancer' &&
    members.every((each) => reachesMastersViaRouter(index, each)) && { on: [endpoint, ...members] },
  fix: ({ settings, members }) => {
    const windows = members.map((each) => secondsToMarkDown(loadBalancerSettings(each)));
    const enough = Math.floor(Math.max(0, ...windows) / settings.checkInterval) + 1;
    const checkFall = Math.max(settings.checkFall, Math.min(enough, 1_000));
    return {
      suggestion:
        'Also check for a reachable master, and fail over after {checkFall} failed {checkFall|check|checks}',
      data: { checkFall },
      patch: { check: 'backends', checkFall },
    };
  },
});

/** Whether this is HAProxy without a master on its host or in its declared subnet. */
function reachesMastersViaRouter(index: TopologyIndex, loadBalancer: LoadBalancer): boolean {
  if (loadBalancer.software !== 'haproxy') return false;
  const beside = index.componentsOnHost.get(loadBalancer.host) ?? [];
  if (beside.some(({ kind }) => kind === 'control-plane')) return false;
  const declaredSubnetOf = (address: string | undefined): string | undefined => {
    const found = address === undefined ? undefined : subnetOf(index, address);
    return found?.declared === true ? found.cidr : undefined;
  };
  const own = declaredSubnetOf(nodeAddress(hostOf(index, loadBalancer)));
  const masters = controlPlaneBackendsOf(index, loadBalancer.id).map(({ component }) =>
    declaredSubnetOf(nodeAddress(hostOf(index, component))),
  );
  return (
    own !== undefined &&
    masters.length > 0 &&
    masters.every((each) => each !== undefined && each !== own)
  );
}
