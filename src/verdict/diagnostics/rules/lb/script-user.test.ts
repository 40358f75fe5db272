import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './script-user.ts';

const withVip = (patch: Partial<VipEndpoint>) =>
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'default user', topology: withVip({}) },
    { name: 'root', topology: withVip({ checkUser: 'root' }) },
    {
      name: 'a user without a check',
      topology: withVip({ check: 'none', checkUser: 'keepalived_script' }),
    },
  ],
  invalid: [
    {
      name: 'keepalived’s usual user, which the bundle does not create',
      topology: withVip({ checkUser: 'keepalived_script' }),
      diagnostics: [
        {
          messageId: 'user',
          severity: 'error',
          targets: ['vip'],
          data: { user: 'keepalived_script' },
        },
      ],
      fix: 'safe',
    },
  ],
});
