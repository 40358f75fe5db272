import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './vrid-collision.ts';

const withTwoVips = (second: string, unicast = true) =>
  topology()
    .stacked(3)
    .loadBalancers(4)
    .vip('10.0.0.100', { members: ['lb1', 'lb2'], virtualRouterId: 51, unicast })
    .vip(second, { members: ['lb3', 'lb4'], virtualRouterId: 51, unicast });

ruleTester(rule, {
  valid: [
    {
      name: 'different ids',
      topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100').vip('10.0.0.101'),
    },
    { name: 'two segments', topology: withTwoVips('10.0.9.100', false) },
    { name: 'two address families', topology: withTwoVips('fd00::10', false) },
  ],
  invalid: [
    {
      name: 'multicast groups on one segment',
      topology: withTwoVips('10.0.0.101', false),
      diagnostics: [{ messageId: 'mixed', severity: 'error', targets: ['vip-2', 'vip'] }],
      fix: 'safe',
    },
    {
      name: 'unicast groups with different peers, a warning',
      topology: withTwoVips('10.0.0.101'),
      diagnostics: [{ messageId: 'unicast', severity: 'warning', targets: ['vip-2', 'vip'] }],
      fix: 'safe',
    },
    {
      name: 'unicast groups on the same hosts',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .vip('10.0.0.101', { virtualRouterId: 51 }),
      diagnostics: [{ messageId: 'mixed', severity: 'error', data: { id: 51 } }],
      fix: 'safe',
    },
  ],
});
