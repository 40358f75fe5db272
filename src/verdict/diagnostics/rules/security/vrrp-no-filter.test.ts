import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './vrrp-no-filter.ts';

ruleTester(rule, {
  valid: [
    { name: 'the bundle’s firewall rules', topology: withVip({ unicast: false }) },
    { name: 'unicast peers without firewall rules', topology: withVip({ unicast: true }, false) },
    {
      name: 'a password with VRRP 2',
      topology: withVip({ unicast: false, vrrpVersion: 2, authentication: true }, false),
    },
    { name: 'no members', topology: withVip({ unicast: false, members: [] }, false) },
  ],
  invalid: [
    {
      name: 'multicast without firewall rules',
      topology: withVip({ unicast: false }, false),
      diagnostics: [{ messageId: 'open', severity: 'warning', targets: ['vip'] }],
      fix: 'suggestion',
      fixed: ({ network }) => expect(network.hostFirewall).toBe(true),
    },
    {
      name: 'a password that VRRP 3 ignores',
      topology: withVip({ unicast: false, vrrpVersion: 3, authentication: true }, false),
      diagnostics: [{ messageId: 'open' }],
      fix: 'suggestion',
    },
  ],
});

function withVip(patch: Partial<VipEndpoint>, hostFirewall?: boolean) {
  return topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100', patch)
    .with(({ network }) => {
      if (hostFirewall !== undefined) network.hostFirewall = hostFirewall;
    });
}
