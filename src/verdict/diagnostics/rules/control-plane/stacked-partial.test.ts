import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './stacked-partial.ts';

ruleTester(rule, {
  valid: [
    { name: 'one member per master', topology: topology().stacked(3) },
    { name: 'an external cluster', topology: topology().controlPlanes(3).externalEtcd(3) },
    { name: 'no etcd (reported by another rule)', topology: topology().controlPlanes(3) },
  ],
  invalid: [
    {
      name: 'a master without a member',
      topology: topology().stacked(2).controlPlanes(1).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'master', severity: 'error', targets: ['m3', 'etcd'] }],
      fix: 'suggestion',
    },
    {
      name: 'a member without a master',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with((design) => {
          design.components = design.components.filter(({ id }) => id !== 'm2');
          design.links = design.links.filter(({ to }) => to !== 'm2');
        }),
      diagnostics: [{ messageId: 'member', severity: 'error', targets: ['e2', 'etcd'] }],
      fix: 'suggestion',
    },
    {
      name: 'a member that has left its master',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(({ hosts, components }) => {
          hosts.push({ ...hosts[0]!, id: 'spare', name: 'spare', addresses: ['10.0.0.99'] });
          components.find(({ id }) => id === 'e2')!.host = 'spare';
        }),
      diagnostics: [{ messageId: 'master' }, { messageId: 'member' }],
      fix: 'suggestion',
      fixed: ({ etcdClusters }) => expect(etcdClusters[0]?.members).toHaveLength(3),
    },
  ],
});
