import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './vrrp-auth-v3.ts';

const withVip = (patch: Partial<VipEndpoint>) =>
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: withVip({}) },
    {
      name: 'a password in version 2',
      topology: withVip({ authentication: true, vrrpVersion: 2 }),
    },
    { name: 'version 3 without a password', topology: withVip({ vrrpVersion: 3 }) },
  ],
  invalid: [
    {
      name: 'a password in version 3',
      topology: withVip({ authentication: true, vrrpVersion: 3 }),
      diagnostics: [{ messageId: 'ignored', severity: 'warning', targets: ['vip'] }],
      fix: 'safe',
    },
    {
      name: 'a password with the default version',
      topology: withVip({ authentication: true }),
      diagnostics: [{ messageId: 'ignored' }],
      fix: 'safe',
    },
  ],
});
