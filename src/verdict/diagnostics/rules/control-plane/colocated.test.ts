import { expect } from 'vitest';
import type { Topology } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './colocated.ts';

const moveToFirstHost =
  (...ids: string[]) =>
  (design: Topology) => {
    for (const component of design.components) {
      if (ids.includes(component.id)) component.host = 'host-m1';
    }
  };

ruleTester(rule, {
  valid: [{ name: 'one master per host', topology: topology().stacked(3) }],
  invalid: [
    {
      name: 'two of three masters on one host',
      topology: topology()
        .controlPlanes(3)
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(moveToFirstHost('m2'))
        .with((design) => {
          design.hosts = design.hosts.filter(({ id }) => id !== 'host-m2');
        }),
      diagnostics: [
        {
          messageId: 'colocated',
          severity: 'error',
          targets: ['host-m1', 'm1', 'm2'],
          data: { count: 2 },
        },
      ],
      fix: 'suggestion',
      // The new host is named after the moved master.
      fixed: (design) => expect(design.hosts.map(({ name }) => name)).toContain('master-2'),
    },
    {
      name: 'stacked masters, each with its etcd member',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(moveToFirstHost('m2', 'e2')),
      diagnostics: [{ messageId: 'colocated', targets: ['host-m1', 'm1', 'm2'] }],
      fix: 'suggestion',
      fixed: (design) => {
        const hostOf = (id: string) => design.components.find((each) => each.id === id)?.host;
        expect(hostOf('e2')).toBe(hostOf('m2'));
      },
    },
  ],
});
