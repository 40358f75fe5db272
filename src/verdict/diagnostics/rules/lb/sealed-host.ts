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
      '“{loadBalancer}” is on a {installer} node, which has no shell or package manager. The exported files cannot be installed there.',
  },
  why: 'Talos runs only its own services and containers. The exported HAProxy, NGINX and keepalived files need systemd.',
  remedy: 'Put the load balancers on dedicated hosts, or use the VIP built into Talos.',
  brief: { en: '{installer} nodes cannot run a load balancer' },
  references: ['Talos, README: https://github.com/siderolabs/talos'],
  wrong: balancerOnImmutableNode,
  fix: (_, { index }) =>
    apiEndpointOf(index)?.kind === 'vip' && {
      suggestion: 'Use the Talos VIP instead',
      edit: (draft) => switchLoadBalancing(draft, 'kubeVip'),
    },
});
