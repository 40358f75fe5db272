import { expect } from 'vitest';
import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import type { ProgramOption } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './readyz-anonymous.ts';

const withAnonymousAuth = (...values: string[]) =>
  topology()
    .cluster({ apiServerOptions: values.map((value) => ({ name: 'anonymous-auth', value })) })
    .stacked(3);

const designFor = (installer: InstallerId, ...apiServerOptions: ProgramOption[]) =>
  topology().cluster({ installer, apiServerOptions }).stacked(3);
const anonymousAuthFlag = (value: string) => ({ name: 'anonymous-auth', value });

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: topology().stacked(3).loadBalancers(2) },
    {
      name: 'RKE2 with a TCP check',
      topology: designFor('rke2').loadBalancers(1, { healthCheck: 'tcp' }),
    },
    {
      name: 'k3s that allows anonymous access',
      topology: designFor('k3s', anonymousAuthFlag('true')).loadBalancers(1),
    },
    { name: 'the proxy of k3s itself', topology: designFor('k3s').workers(1).nodeProxy() },
    { name: 'a service without probes', topology: designFor('manual', anonymousAuthFlag('false')) },
    { name: 'anonymous access allowed', topology: withAnonymousAuth('true').loadBalancers(2) },
    {
      name: 'a flag that a later one overrides',
      topology: withAnonymousAuth('false', 'true').loadBalancers(2),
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
      topology: withAnonymousAuth('false').loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [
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
        ['RKE2', designFor('rke2'), 'installer', 'error'],
        [
          'a service with the flag',
          designFor('manual', anonymousAuthFlag('false')),
          'flag',
          'error',
        ],
        ['an unknown installer', designFor('other'), 'unsure', 'warning'],
        [
          'k0s with a file',
          designFor('k0s', { name: 'authentication-config', value: '/a' }),
          'unsure',
          'warning',
        ],
      ] as const
    ).map(([name, design, messageId, severity]) => ({
      name: `a /readyz check of ${name}`,
      topology: design.loadBalancers(1),
      diagnostics: [{ messageId, severity }],
      fix: 'suggestion' as const,
    })),
    ...(
      [
        ['a TCP check', withAnonymousAuth('F').loadBalancers(2, { healthCheck: 'tcp' })],
        ['NGINX', withAnonymousAuth('0').loadBalancers(2, { software: 'nginx' })],
        [
          'a cloud load balancer with a TCP check',
          withAnonymousAuth('false').cloudLoadBalancer('tencent'),
        ],
        ['one master without a load balancer', withAnonymousAuth('true', 'false')],
      ] as const
    ).map(([name, design]) => ({
      name,
      topology: design,
      diagnostics: [{ messageId: 'probes', severity: 'error' as const }],
      fix: 'suggestion' as const,
    })),
  ],
});
