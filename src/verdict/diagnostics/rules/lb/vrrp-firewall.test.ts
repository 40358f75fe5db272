import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './vrrp-firewall.ts';

ruleTester(rule, {
  valid: [
    { name: 'no firewall', topology: withFirewall() },
    { name: 'VRRP allowed', topology: withFirewall('zone-a', ['tcp/1-65535', 'vrrp']) },
    { name: 'both members behind the firewall', topology: withFirewall('region') },
    { name: 'both members outside the firewall', topology: withFirewall('zone-c') },
    {
      name: 'kube-vip, which does not use VRRP',
      topology: topology()
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ network }) => network.firewalls.push({ failureDomain: 'zone-a', allow: [] })),
    },
  ],
  invalid: [
    {
      name: 'one member behind a firewall that allows only TCP',
      topology: withFirewall('zone-a', ['tcp/1-65535']),
      diagnostics: [
        {
          messageId: 'blocked',
          severity: 'error',
          targets: ['zone-a', 'vip', 'host-lb1', 'host-lb2'],
        },
      ],
      fix: 'suggestion',
      fixed: ({ network }) => expect(network.firewalls[0]?.allow).toEqual(['tcp/1-65535', 'vrrp']),
    },
    {
      name: 'the protocol number instead of its name',
      topology: withFirewall('zone-b', ['112']),
      diagnostics: [{ messageId: 'blocked', targets: ['zone-b', 'vip', 'host-lb2', 'host-lb1'] }],
      fix: 'suggestion',
    },
    {
      name: 'the VIP of k0s',
      topology: topology()
        .cluster({ installer: 'k0s' })
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ network }) => network.firewalls.push({ failureDomain: 'zone-a', allow: [] })),
      diagnostics: [{ messageId: 'blocked' }],
      fix: 'suggestion',
    },
  ],
});

function withFirewall(failureDomain?: string, allow: string[] = []) {
  const design = topology()
    .domain('region', 'region')
    .zones(3, 'region')
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .oneSegment();
  return design.with(({ network }) => {
    if (failureDomain !== undefined) network.firewalls.push({ failureDomain, allow });
  });
}
