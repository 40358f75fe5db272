import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-members.ts';

ruleTester(rule, {
  valid: [
    { name: 'an empty canvas', topology: topology() },
    { name: 'only load balancers', topology: topology().loadBalancers(2).vip('10.0.0.100') },
    { name: 'stacked masters', topology: topology().stacked(3) },
  ],
  invalid: [
    {
      name: 'masters without etcd',
      topology: topology().controlPlanes(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [
        { messageId: 'noCluster', severity: 'error', targets: ['cluster', 'm1', 'm2', 'm3'] },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a cluster of learners',
      topology: topology()
        .stacked(1)
        .with((design) => {
          for (const member of design.etcdClusters[0]?.members ?? []) member.learner = true;
        }),
      diagnostics: [{ messageId: 'noVoter', targets: ['etcd'] }],
      fix: 'none',
    },
  ],
});
