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
    { name: 'DNS hosts in two zones', topology: withDnsIn('zone-a', 'zone-b') },
    {
      name: 'DNS hosts in one zone, and an external server',
      topology: withDnsIn('zone-a', 'zone-a').with(({ hosts, network }) => {
        hosts.at(-1)!.addresses = ['10.0.0.53'];
        network.dnsServers.push('10.0.0.53', '10.9.0.53');
      }),
    },
    { name: 'invalid addresses', topology: withDnsServers('dns-1') },
  ],
  invalid: [
    {
      name: 'one host with a DNS service, also in a cloud',
      topology: withDnsIn('zone-a').cluster({ environment: 'aws' }),
      diagnostics: [{ messageId: 'one', data: { server: 'dns-0' } }],
      fix: 'none',
    },
    {
      name: 'two DNS hosts in one zone',
      topology: withDnsIn('zone-a', 'zone-a'),
      diagnostics: [{ messageId: 'together', data: { place: 'zone-a' } }],
      fix: 'none',
    },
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

function withDnsIn(...zones: string[]) {
  return topology()
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer('other')
    .with(({ hosts }) => {
      for (const [at, failureDomain] of zones.entries()) {
        const id = `dns-${at}`;
        hosts.push({
          id,
          name: id,
          addresses: [],
          interface: 'eth0',
          failureDomain,
          services: ['DNS'],
        });
      }
    });
}

function withDnsServers(...servers: string[]) {
  return topology()
    .stacked(3)
    .cloudLoadBalancer('other')
    .with(({ network }) => network.dnsServers.push(...servers));
}
