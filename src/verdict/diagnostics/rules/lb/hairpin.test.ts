import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { CloudLoadBalancer } from '../../../../design/model/topology.ts';
import { rule } from './hairpin.ts';

ruleTester(rule, {
  valid: [
    { name: 'AWS with IP targets', topology: withCloudBalancer('aws', { targetType: 'ip' }) },
    {
      name: 'AWS with instance targets',
      topology: withCloudBalancer('aws', { targetType: 'instance' }),
    },
    { name: 'the NLB of Alibaba Cloud', topology: withCloudBalancer('alibaba') },
    { name: 'an unknown provider', topology: withCloudBalancer('other') },
    {
      name: 'Azure with the hosts file',
      topology: withCloudBalancer('azure', { selfAccess: 'hosts-file' }),
    },
    {
      name: 'a public load balancer on Azure with masters at other addresses',
      topology: withCloudBalancer('azure', { scheme: 'internet-facing' }),
    },
    {
      name: 'Azure in front of your own load balancers',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .cloudLoadBalancer('azure')
        .with((design) => {
          design.links = design.links.filter(({ from }) => from !== 'cloud');
          for (const to of ['lb1', 'lb2']) {
            design.links.push({
              id: `c-${to}`,
              kind: 'forwards',
              from: 'cloud',
              to,
              mode: 'active',
            });
          }
        }),
    },
    { name: 'no cloud', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
  ],
  invalid: [
    ...(['azure', 'tencent'] as const).map((provider) => ({
      name: `the internal load balancer of ${provider}`,
      topology: withCloudBalancer(provider),
      diagnostics: [
        {
          messageId: 'impossible',
          severity: 'error' as const,
          targets: ['cloud'],
          data: { provider },
        },
      ],
      fix: 'safe' as const,
      fixed: ({ endpoints }: { endpoints: readonly object[] }) =>
        expect(endpoints[0]).toMatchObject({ selfAccess: 'hosts-file' }),
    })),
    {
      name: 'Google Cloud, because the master itself responds',
      topology: withCloudBalancer('gcp'),
      diagnostics: [{ messageId: 'answeredItself', severity: 'warning', targets: ['cloud'] }],
      fix: 'safe',
    },
    {
      name: 'the same for an address on the internet',
      topology: withCloudBalancer('gcp', { scheme: 'internet-facing' }),
      diagnostics: [{ messageId: 'answeredItself', severity: 'warning' }],
      fix: 'safe',
    },
    {
      name: 'an API without a name',
      topology: withCloudBalancer('azure', { address: '' }).cluster({ endpoint: '' }),
      diagnostics: [{ messageId: 'impossible' }],
      fix: 'suggestion',
    },
    {
      name: 'a hosts file that does not help, because clients use an address',
      topology: withCloudBalancer('azure', {
        selfAccess: 'hosts-file',
        address: '10.0.0.99',
      }).cluster({
        endpoint: '10.0.0.99',
      }),
      diagnostics: [{ messageId: 'impossible' }],
      fix: 'suggestion',
    },
  ],
});

function withCloudBalancer(
  provider: CloudLoadBalancer['provider'],
  patch: Partial<CloudLoadBalancer> = {},
) {
  return topology()
    .stacked(3)
    .cloudLoadBalancer(provider)
    .with(({ endpoints }) => Object.assign(endpoints[0] ?? {}, patch));
}
