import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './nginx-passive.ts';

ruleTester(rule, {
  valid: [
    { name: 'HAProxy', topology: topology().stacked(3).loadBalancers(2) },
    {
      name: 'NGINX with a TCP check',
      topology: topology().stacked(3).loadBalancers(2, { software: 'nginx', healthCheck: 'tcp' }),
    },
    {
      name: 'NGINX with a single master',
      topology: topology().stacked(1).loadBalancers(2, { software: 'nginx' }),
    },
  ],
  invalid: [
    {
      name: 'NGINX with a /readyz check',
      topology: topology().stacked(3).loadBalancers(2, { software: 'nginx' }).vip('10.0.0.100'),
      diagnostics: [
        { messageId: 'passive', severity: 'warning', targets: ['lb1'] },
        { messageId: 'passive', targets: ['lb2'] },
      ],
      fix: 'suggestion',
    },
    {
      name: 'RKE2, whose /readyz needs credentials',
      topology: topology()
        .cluster({ installer: 'rke2' })
        .stacked(3)
        .loadBalancers(1, { software: 'nginx' }),
      diagnostics: [{ messageId: 'closed' }],
      fix: 'safe',
    },
  ],
});
