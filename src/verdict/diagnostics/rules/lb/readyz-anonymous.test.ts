import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './readyz-anonymous.ts';

const anonymous = (...values: string[]) =>
  topology()
    .cluster({ apiServerOptions: values.map((value) => ({ name: 'anonymous-auth', value })) })
    .stacked(3);

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: topology().stacked(3).loadBalancers(2) },
    { name: 'anonymous access allowed', topology: anonymous('true').loadBalancers(2) },
    {
      name: 'a flag that a later one overrides',
      topology: anonymous('false', 'true').loadBalancers(2),
    },
    {
      name: 'a file that limits anonymous access',
      topology: topology()
        .cluster({
          apiServerOptions: [{ name: 'authentication-config', value: '/etc/kubernetes/auth.yaml' }],
        })
        .stacked(3),
    },
  ],
  invalid: [
    {
      name: 'HAProxy with a /readyz check',
      topology: anonymous('false').loadBalancers(2).vip('10.0.0.100'),
      findings: [
        {
          messageId: 'probes',
          severity: 'error',
          targets: ['cluster', 'host-m1', 'host-m2', 'host-m3'],
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.apiServerOptions).toEqual([]),
    },
    ...(
      [
        ['a TCP check', anonymous('F').loadBalancers(2, { healthCheck: 'tcp' })],
        ['NGINX', anonymous('0').loadBalancers(2, { software: 'nginx' })],
        ['a cloud load balancer with a TCP check', anonymous('false').cloudLoadBalancer('tencent')],
        ['one master without a load balancer', anonymous('true', 'false')],
      ] as const
    ).map(([name, design]) => ({
      name,
      topology: design,
      findings: [{ messageId: 'probes', severity: 'error' as const }],
      fix: 'suggestion' as const,
    })),
  ],
});
