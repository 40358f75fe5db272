import type { Topology } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { asBuilder, ownMembersDesign } from '../../../../testing/designs/witness-designs.ts';
import { runCommands } from '../../../../testing/edits/run-commands.ts';
import { rule } from './external-endpoints.ts';

const withExternalEtcd = () =>
  topology().controlPlanes(3).externalEtcd(3).loadBalancers(2).vip('10.0.0.100');
const setEtcdLinks =
  (master: string, ...targets: string[]) =>
  (design: Topology) => {
    design.links = design.links.filter(({ from }) => from !== master);
    for (const to of targets) {
      design.links.push({ id: `${master}-${to}`, kind: 'stores-in', from: master, to });
    }
  };

ruleTester(rule, {
  valid: [
    { name: 'each master uses its own member', topology: asBuilder(ownMembersDesign()) },
    { name: 'links to the whole cluster', topology: withExternalEtcd() },
    {
      name: 'links to each member',
      topology: withExternalEtcd().with(setEtcdLinks('m1', 'e1', 'e2', 'e3')),
    },
    { name: 'stacked masters', topology: topology().stacked(3) },
    {
      name: 'the only member (reported by another rule)',
      topology: topology().controlPlanes(3).externalEtcd(1),
    },
  ],
  invalid: [
    {
      name: 'a master without a member, while the others use their own',
      topology: asBuilder(runCommands(ownMembersDesign(), { type: 'remove', ids: ['etcd-2'] })),
      diagnostics: [{ messageId: 'own', severity: 'error' }],
      fix: 'suggestion',
    },
    {
      name: 'one endpoint of three',
      topology: withExternalEtcd().with(setEtcdLinks('m2', 'e1')),
      diagnostics: [
        {
          messageId: 'some',
          severity: 'warning',
          targets: ['m2', 'etcd'],
          data: { count: 1, voters: 3 },
        },
      ],
      fix: 'safe',
    },
    {
      name: 'no endpoint at all',
      topology: withExternalEtcd().with(setEtcdLinks('m3')),
      diagnostics: [{ messageId: 'none', severity: 'error', targets: ['m3', 'etcd'] }],
      fix: 'safe',
    },
  ],
});
