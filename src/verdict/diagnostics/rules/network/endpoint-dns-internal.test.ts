import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './endpoint-dns-internal.ts';

ruleTester(rule, {
  valid: [
    { name: 'no servers set', topology: withDnsServers() },
    { name: 'two servers', topology: withDnsServers('10.0.0.53', '10.0.1.53') },
    {
      name: 'one address of a cloud’s resolver',
      topology: withDnsServers('10.0.0.2').cluster({ environment: 'aws' }),
    },
    {
      name: 'a VIP, which the nodes find in /etc/hosts',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(({ network }) => network.dnsServers.push('10.0.0.53')),
    },
    {
      name: 'an address as the endpoint',
      topology: withDnsServers('10.0.0.53').cluster({ endpoint: '10.0.0.99' }),
    },
    { name: 'invalid addresses', topology: withDnsServers('dns-1') },
  ],
  invalid: [
    {
      name: 'one server, written twice',
      topology: withDnsServers('10.0.0.53', '10.0.0.53'),
      diagnostics: [
        {
          messageId: 'one',
          severity: 'warning',
          targets: ['network', 'cluster'],
          data: { server: '10.0.0.53' },
        },
      ],
      fix: 'none',
    },
    {
      name: 'the cluster’s own DNS, also in a cloud',
      topology: withDnsServers('10.0.0.53', '10.96.0.10').cluster({ environment: 'gcp' }),
      diagnostics: [{ messageId: 'inside', data: { server: '10.96.0.10', cidr: '10.96.0.0/16' } }],
      fix: 'none',
    },
  ],
});

function withDnsServers(...servers: string[]) {
  return topology()
    .stacked(3)
    .cloudLoadBalancer('other')
    .with(({ network }) => network.dnsServers.push(...servers));
}
