import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './vrrp-strict.ts';

const withVip = (patch: Partial<VipEndpoint>, address = '10.0.0.100') =>
  topology().stacked(3).loadBalancers(2).vip(address, patch);

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: withVip({}) },
    { name: 'strict multicast in version 3', topology: withVip({ strict: true, unicast: false }) },
    { name: 'unicast without strict mode', topology: withVip({ strict: false, vrrpVersion: 2 }) },
  ],
  invalid: [
    {
      name: 'strict unicast',
      topology: withVip({ strict: true }),
      diagnostics: [{ messageId: 'unicast', severity: 'error', targets: ['vip'] }],
      fix: 'safe',
    },
    {
      name: 'strict multicast in version 2',
      topology: withVip({ strict: true, unicast: false, vrrpVersion: 2 }),
      diagnostics: [{ messageId: 'deaf' }],
      fix: 'safe',
    },
    {
      name: 'strict multicast with an IPv6 address',
      topology: withVip({ strict: true, unicast: false }, 'fd00::100'),
      diagnostics: [{ messageId: 'ipv6' }],
      fix: 'safe',
    },
  ],
});
