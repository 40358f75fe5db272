import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './service-node-overlap.ts';

ruleTester(rule, {
  valid: [
    { name: 'default networks', topology: topology().stacked(3) },
    {
      name: 'a separate host subnet',
      topology: topology()
        .stacked(3)
        .with((design) =>
          design.network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: true }),
        ),
    },
  ],
  invalid: [
    {
      name: 'a host subnet, reported without its hosts',
      topology: topology()
        .cluster({ serviceSubnets: ['10.0.0.0/16'] })
        .stacked(3)
        .with((design) =>
          design.network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: true }),
        ),
      diagnostics: [
        {
          messageId: 'subnet',
          severity: 'error',
          targets: ['cluster', 'network'],
          data: { cidr: '10.0.0.0/16', subnet: '10.0.0.0/24' },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.cluster.serviceSubnets).toEqual(['10.96.0.0/16']),
    },
    {
      name: 'host addresses outside all subnets in the design',
      topology: topology()
        .cluster({ serviceSubnets: ['10.0.0.0/16'] })
        .stacked(2),
      diagnostics: [{ messageId: 'hosts', targets: ['cluster', 'host-m1', 'host-m2'] }],
      fix: 'suggestion',
    },
  ],
});
