import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './service-small.ts';

ruleTester(rule, {
  valid: [
    { name: 'default networks', topology: topology().stacked(3) },
    { name: 'sixteen addresses', topology: withServiceSubnets('10.96.0.0/28', 'fd00:10:96::/124') },
    { name: 'an invalid network', topology: withServiceSubnets('services') },
  ],
  invalid: [
    {
      name: 'eight addresses',
      topology: withServiceSubnets('10.96.0.0/29'),
      diagnostics: [
        {
          messageId: 'tooSmall',
          severity: 'error',
          targets: ['cluster'],
          data: { cidr: '10.96.0.0/29', count: 8 },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.serviceSubnets).toEqual(['10.96.0.0/16']),
    },
    {
      name: 'the IPv6 network of two',
      topology: withServiceSubnets('10.96.0.0/16', 'fd00:10:96::/125'),
      diagnostics: [{ messageId: 'tooSmall', data: { cidr: 'fd00:10:96::/125', count: 8 } }],
      fix: 'suggestion',
    },
  ],
});

function withServiceSubnets(...serviceSubnets: string[]) {
  return topology().cluster({ serviceSubnets }).stacked(3);
}
