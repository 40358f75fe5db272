import { apiEndpointOf } from '../../../../design/graph/endpoint-target.ts';
import { switchLoadBalancing } from '../../../../design/commands/layers/front.ts';
import { balancerOnImmutableNode } from '../../../conditions/installer-limits.ts';
import { ruleOnLoadBalancer } from '../../support/rule-on.ts';

export const rule = ruleOnLoadBalancer({
  id: 'lb/sealed-host',
  severity: 'error',
  title: 'Load balancer on a node without a shell',
  says: {
    sealed:
      '“{loadBalancer}” is on a node of {installer}, which has no shell and no packages. The exported files cannot be installed there.',
  },
  why: 'Talos runs only its own services and containers. The files for HAProxy, NGINX and keepalived need systemd.',
  remedy: 'Put the load balancers on their own hosts, or use the VIP that Talos has built in.',
  brief: { en: 'a node of {installer} cannot run a load balancer' },
  references: ['Talos, README: https://github.com/siderolabs/talos'],
  wrong: balancerOnImmutableNode,
  fix: (_, { index }) =>
    apiEndpointOf(index)?.kind === 'vip' && {
      suggestion: 'Use the VIP of Talos instead',
      edit: (draft) => switchLoadBalancing(draft, 'kubeVip'),
    },
});
