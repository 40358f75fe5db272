import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './dns-only.ts';

ruleTester(rule, {
  valid: [
    { name: 'a name for the load balancers', topology: withVipAndDnsName(['lb1', 'lb2']) },
    { name: 'a name for one master', topology: withVipAndDnsName(['m1']) },
    {
      name: 'a name with health checks for three masters',
      topology: topology().stacked(3).dnsName(['m1', 'm2', 'm3'], { healthChecks: true }),
    },
  ],
  invalid: [
    {
      name: 'a name for three masters although there are load balancers',
      topology: withVipAndDnsName(['m1', 'm2', 'm3']),
      diagnostics: [
        { messageId: 'direct', severity: 'warning', targets: ['dns', 'm1', 'm2', 'm3'] },
      ],
      fix: 'suggestion',
      fixed: ({ endpoints }) => expect(endpoints.map(({ id }) => id)).toEqual(['vip']),
    },
    {
      name: 'a name for masters and a load balancer',
      topology: withVipAndDnsName(['m1', 'm2', 'lb1']),
      diagnostics: [{ messageId: 'direct', targets: ['dns', 'm1', 'm2'] }],
      fix: 'suggestion',
    },
    {
      name: 'a name for three masters, without load balancers',
      topology: addDnsName(topology().stacked(3), ['m1', 'm2', 'm3']),
      diagnostics: [{ messageId: 'direct', targets: ['dns', 'm1', 'm2', 'm3'] }],
      fix: 'suggestion',
      fixed: ({ endpoints }) => expect(endpoints.map(({ kind }) => kind)).toEqual(['vip']),
    },
  ],
});

function withVipAndDnsName(targets: readonly string[]) {
  return addDnsName(topology().stacked(3).loadBalancers(2).vip('10.0.0.100'), targets);
}

function addDnsName(builder: TopologyBuilder, targets: readonly string[]) {
  return builder.with((design) => {
    design.endpoints.push({ kind: 'dns', id: 'dns', name: 'dns' });
    for (const to of targets) {
      design.links.push({ id: `d-${to}`, kind: 'forwards', from: 'dns', to, mode: 'active' });
    }
  });
}
