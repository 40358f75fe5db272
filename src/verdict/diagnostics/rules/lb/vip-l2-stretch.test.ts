import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './vip-l2-stretch.ts';

const vipAcrossZones = () => topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    {
      name: 'a stretched subnet',
      topology: vipAcrossZones().with(({ network }) =>
        network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: true }),
      ),
    },
    {
      name: 'both load balancers in one zone',
      topology: topology()
        .zones(3)
        .stacked(3)
        .loadBalancers(2, { in: ['zone-a'] })
        .vip('10.0.0.100'),
    },
    { name: 'no zones', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
    {
      name: 'members in two subnets (reported by another rule)',
      topology: vipAcrossZones().with((design) => {
        const host = design.hosts.find(({ id }) => id === 'host-lb2');
        if (host) host.addresses = ['10.0.2.12'];
      }),
    },
    {
      name: 'a public cloud (reported by another rule)',
      topology: vipAcrossZones().cluster({ environment: 'aws' }),
    },
    {
      name: 'a stretched subnet that contains the addresses',
      topology: vipAcrossZones().with(({ network }) =>
        network.hostSubnets.push(
          { cidr: '10.0.0.0/24', stretched: false },
          { cidr: '10.0.0.0/16', stretched: true },
        ),
      ),
    },
  ],
  invalid: [
    {
      name: 'members in two zones, without network settings',
      topology: vipAcrossZones(),
      diagnostics: [
        {
          messageId: 'apart',
          severity: 'warning',
          targets: ['vip', 'zone-a', 'zone-b'],
          data: { zones: 'zone-a, zone-b' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ failureDomains }) =>
        expect(failureDomains.map(({ segment }) => segment)).toEqual(['net-1', 'net-1', undefined]),
    },
    {
      name: 'kube-vip in a subnet of one zone',
      topology: topology()
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ network }) =>
          network.hostSubnets.push({
            cidr: '10.0.0.0/24',
            failureDomain: 'zone-a',
            stretched: false,
          }),
        ),
      diagnostics: [{ messageId: 'apart', targets: ['kube-vip', 'zone-a', 'zone-b', 'zone-c'] }],
      fix: 'suggestion',
    },
  ],
});
