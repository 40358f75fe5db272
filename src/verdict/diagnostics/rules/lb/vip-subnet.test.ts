import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './vip-subnet.ts';

const withTwoBalancers = () => topology().stacked(3).loadBalancers(2);

ruleTester(rule, {
  valid: [
    { name: 'the assumed /24', topology: withTwoBalancers().vip('10.0.0.100') },
    {
      name: 'a larger subnet from its own prefix length',
      topology: withTwoBalancers().vip('10.0.7.1', { prefixLength: 16 }),
    },
    {
      name: 'a subnet from the design',
      topology: withTwoBalancers()
        .vip('10.0.7.1')
        .with((design) =>
          design.network.hostSubnets.push({ cidr: '10.0.0.0/16', stretched: true }),
        ),
    },
    {
      name: 'another IP family (reported by another rule)',
      topology: withTwoBalancers().vip('fd00::10'),
    },
    { name: 'no address', topology: withTwoBalancers().vip('') },
    {
      name: 'the full prefix length, which keepalived accepts',
      topology: withTwoBalancers().vip('10.0.0.100', { prefixLength: 32 }),
    },
  ],
  invalid: [
    {
      name: 'an address in another /24',
      topology: withTwoBalancers().vip('10.0.1.100'),
      diagnostics: [
        {
          messageId: 'assumed',
          severity: 'error',
          targets: ['vip', 'host-lb1', 'host-lb2'],
          data: { subnet: '10.0.0.0/24' },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a member outside the small subnet of the VIP, but in its /24',
      topology: topology()
        .stacked(3)
        .kubeVip('10.0.0.50')
        .with((design) => {
          design.network.hostSubnets.push({ cidr: '10.0.0.0/26', stretched: true });
          design.hosts[2]!.addresses = ['10.0.0.200'];
        }),
      diagnostics: [{ messageId: 'apart' }],
      fix: 'none',
    },
    {
      name: 'an address outside the subnet in the design, also with kube-vip',
      topology: topology()
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with((design) =>
          design.network.hostSubnets.push({ cidr: '10.0.0.0/26', stretched: true }),
        ),
      diagnostics: [
        {
          messageId: 'outside',
          targets: ['kube-vip', 'host-m1', 'host-m2', 'host-m3'],
          data: { subnet: '10.0.0.0/26' },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.endpoints[0]).toMatchObject({ address: '10.0.0.10' }),
    },
    {
      name: 'members in two subnets, for which no address is right',
      topology: withTwoBalancers()
        .vip('10.0.0.100')
        .with((design) => {
          const host = design.hosts.find(({ id }) => id === 'host-lb2');
          if (host) host.addresses = ['10.0.2.12'];
        }),
      diagnostics: [{ messageId: 'assumed', targets: ['vip', 'host-lb2'] }],
      fix: 'none',
    },
    {
      name: 'members on two VLANs',
      topology: withTwoBalancers()
        .vip('10.0.0.100')
        .with(({ hosts }) => {
          for (const host of hosts) host.vlan = host.id === 'host-lb2' ? 120 : 110;
        }),
      diagnostics: [{ messageId: 'vlans', data: { ids: '110, 120' } }],
      fix: 'none',
    },
    {
      name: 'members in two subnets, and the address in a third',
      topology: withTwoBalancers()
        .vip('203.0.113.10')
        .with((design) => {
          const host = design.hosts.find(({ id }) => id === 'host-lb2');
          if (host) host.addresses = ['10.0.2.12'];
        }),
      diagnostics: [{ messageId: 'outside', data: { subnet: '10.0.0.0/24, 10.0.2.0/24' } }],
      fix: 'none',
    },
    {
      name: 'members in two subnets, before the VIP has an address',
      topology: withTwoBalancers()
        .vip('')
        .with(({ hosts }) => Object.assign(hosts.at(-1)!, { addresses: ['10.0.2.12'] })),
      diagnostics: [{ messageId: 'apart', targets: ['vip', 'host-lb2'] }],
      fix: 'none',
    },
    {
      name: 'zones with their own subnets, before any host has an address',
      topology: topology()
        .zones(2)
        .stacked(3)
        .loadBalancers(2)
        .vip('')
        .with(({ hosts, network }) => {
          for (const host of hosts) host.addresses = [];
          network.hostSubnets = ['a', 'b'].map((zone, at) => ({
            cidr: `10.0.${at}.0/24`,
            failureDomain: `zone-${zone}`,
            stretched: false,
          }));
        }),
      diagnostics: [{ messageId: 'apart', severity: 'error', targets: ['vip', 'host-lb2'] }],
      fix: 'none',
    },
  ],
});
