import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import {
  allMembersDesign,
  asBuilder,
  etcdUseOfMasters,
  ownMembersDesign,
} from '../../../../testing/designs/witness-designs.ts';
import { rule } from './external-on-masters.ts';

const withMembersOnMasters = (count: number) =>
  topology()
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => {
      for (let n = 1; n <= count; n += 1) {
        const member = design.components.find(({ id }) => id === `e${n}`);
        if (member) member.host = `host-m${n}`;
      }
    });

ruleTester(rule, {
  valid: [
    { name: 'separate hosts', topology: withMembersOnMasters(0) },
    { name: 'stacked members', topology: topology().stacked(3) },
    {
      name: 'a witness, and each master uses its own member',
      topology: asBuilder(ownMembersDesign()),
    },
  ],
  invalid: [
    {
      name: 'a witness, and each master uses all members',
      topology: asBuilder(allMembersDesign()),
      diagnostics: [{ messageId: 'cut', severity: 'warning', targets: ['etcd-cluster-1'] }],
      fix: 'suggestion',
      fixed: (design) => expect(etcdUseOfMasters(design)).toEqual(['own', 'own', 'own', 'own']),
    },
    {
      name: 'a member on every master, so the cluster is stacked in fact',
      topology: withMembersOnMasters(3),
      diagnostics: [{ messageId: 'shared', severity: 'info', targets: ['etcd', 'e1', 'e2', 'e3'] }],
      fix: 'suggestion',
      fixed: (design) => {
        expect(design.etcdClusters[0]?.placement).toBe('stacked');
        expect(design.links.filter(({ kind }) => kind === 'stores-in')).toEqual([]);
      },
    },
    {
      name: 'some members on masters',
      topology: withMembersOnMasters(1),
      diagnostics: [{ messageId: 'witness', data: { count: 1 } }],
      fix: 'none',
    },
  ],
});
