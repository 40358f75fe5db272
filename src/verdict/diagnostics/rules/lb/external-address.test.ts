import type { ExternalLoadBalancer } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './external-address.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'an address that moves by BGP',
      topology: withExternalBalancer({ siteFailover: 'routing' }),
    },
    {
      name: 'a name that moves by DNS',
      topology: withExternalBalancer({ siteFailover: 'dns', address: 'f5.corp.test' }),
    },
    {
      name: 'devices in one zone',
      topology: withExternalBalancer({ siteFailover: 'none' }, 'zone-a'),
    },
  ],
  invalid: [
    {
      name: 'an address that cannot move',
      topology: withExternalBalancer({ siteFailover: 'none' }),
      diagnostics: [{ messageId: 'stays', severity: 'warning', targets: ['f5'] }],
      fix: 'none',
    },
    {
      name: 'an IP address that DNS is said to move',
      topology: withExternalBalancer({ siteFailover: 'dns', address: '10.9.0.10' }),
      diagnostics: [{ messageId: 'address', targets: ['f5'] }],
      fix: 'none',
    },
    {
      name: 'no answer',
      topology: withExternalBalancer({ siteFailover: undefined, address: '10.9.0.10' }),
      diagnostics: [{ messageId: 'unknown', targets: ['f5'] }],
      fix: 'none',
    },
  ],
});

function withExternalBalancer(
  facts: Partial<ExternalLoadBalancer>,
  second = 'zone-b',
): TopologyBuilder {
  return topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', second], facts);
}
