import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './two-members.ts';

ruleTester(rule, {
  valid: [
    { name: 'one member', topology: topology().stacked(1) },
    { name: 'three members', topology: topology().stacked(3) },
    {
      name: 'two stacked masters in production (reported by another rule)',
      topology: topology().stacked(2),
    },
  ],
  invalid: [
    {
      name: 'two external members',
      topology: topology().controlPlanes(3).externalEtcd(2).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'two', severity: 'error', targets: ['etcd', 'e1', 'e2'] }],
      fix: 'suggestion',
    },
    {
      name: 'two voters and a learner',
      topology: topology()
        .controlPlanes(3)
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(({ etcdClusters }) => {
          Object.assign(etcdClusters[0]?.members[2] ?? {}, { learner: true });
        }),
      diagnostics: [{ messageId: 'learner', severity: 'error' }],
      fix: 'suggestion',
    },
    {
      name: 'two stacked masters in a learning design',
      topology: topology().profile('learning').stacked(2).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'two', severity: 'error' }],
      fix: 'suggestion',
    },
  ],
});
