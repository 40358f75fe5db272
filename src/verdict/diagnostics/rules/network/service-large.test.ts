import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './service-large.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'the largest networks',
      topology: withServiceSubnets('10.96.0.0/12', 'fd00:10:96::/108'),
    },
    { name: 'an invalid network', topology: withServiceSubnets('services') },
  ],
  invalid: [
    {
      name: 'an IPv4 /11',
      topology: withServiceSubnets('10.96.0.0/11'),
      diagnostics: [
        {
          messageId: 'tooLarge',
          severity: 'error',
          targets: ['cluster'],
          data: { cidr: '10.96.0.0/11', largest: 12 },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.serviceSubnets).toEqual(['10.96.0.0/16']),
    },
    {
      name: 'an IPv6 /64',
      topology: withServiceSubnets('10.96.0.0/16', 'fd00:10:96::/64'),
      diagnostics: [{ messageId: 'tooLarge', data: { cidr: 'fd00:10:96::/64', largest: 108 } }],
      fix: 'suggestion',
    },
  ],
});

function withServiceSubnets(...serviceSubnets: string[]) {
  return topology().cluster({ serviceSubnets }).stacked(3);
}
