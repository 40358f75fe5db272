import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './check-not-local.ts';

const withVip = (check: VipEndpoint['check']) =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100', check && { check });

ruleTester(rule, {
  valid: [
    { name: 'the check from the bundle', topology: withVip(undefined) },
    { name: 'a check of the load balancer', topology: withVip('load-balancer') },
    { name: 'a check through the load balancer', topology: withVip('backends') },
    { name: 'no check (reported by another rule)', topology: withVip('none') },
  ],
  invalid: [
    {
      name: 'a check of the VIP itself',
      topology: withVip('vip'),
      diagnostics: [{ messageId: 'vip', severity: 'error', targets: ['vip'] }],
      fix: 'safe',
    },
    {
      name: 'a check of a kube-apiserver',
      topology: withVip('api-server'),
      diagnostics: [{ messageId: 'apiServer', targets: ['vip'] }],
      fix: 'safe',
    },
  ],
});
