import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './vip-dhcp.ts';

ruleTester(rule, {
  valid: [
    { name: 'no range set', topology: withDhcpRanges() },
    { name: 'a range without the VIP', topology: withDhcpRanges('10.0.0.101-10.0.0.200') },
    { name: 'an invalid range', topology: withDhcpRanges('pool', '10.0.0.200-10.0.0.1') },
    {
      name: 'a host in the range, which may have a fixed lease',
      topology: withDhcpRanges('10.0.0.1-10.0.0.50'),
    },
  ],
  invalid: [
    {
      name: 'an address in the middle of a range',
      topology: withDhcpRanges('10.0.0.50 - 10.0.0.200'),
      diagnostics: [
        {
          messageId: 'inside',
          severity: 'info',
          targets: ['vip'],
          data: { address: '10.0.0.100' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ endpoints, network }) => {
        expect(endpoints[0]).toMatchObject({ address: '10.0.0.10' });
        expect(network.dhcpRanges).toEqual(['10.0.0.50 - 10.0.0.200']);
      },
    },
    {
      name: 'a whole network, also with kube-vip',
      topology: topology()
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ network }) => network.dhcpRanges.push('10.0.0.0/24')),
      diagnostics: [{ messageId: 'inside', targets: ['kube-vip'] }],
      fix: 'none',
    },
  ],
});

function withDhcpRanges(...ranges: string[]) {
  return topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ network }) => network.dhcpRanges.push(...ranges));
}
