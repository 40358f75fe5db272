import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './two-masters.ts';

ruleTester(rule, {
  valid: [
    { name: 'three masters', topology: topology().controlPlanes(3).externalEtcd(3) },
    { name: 'two stacked masters (reported by another rule)', topology: topology().stacked(2) },
    { name: 'two without etcd', topology: topology().controlPlanes(2) },
  ],
  invalid: [
    {
      name: 'two with an external etcd',
      topology: topology().controlPlanes(2).externalEtcd(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'two', severity: 'info', targets: ['m1', 'm2'] }],
      fix: 'suggestion',
    },
  ],
});
