import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './endpoint-node-ip.ts';

const withEndpoint = (endpoint: string, masters = 3) =>
  topology().cluster({ endpoint }).stacked(masters).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'a DNS name', topology: withEndpoint('api.example.internal') },
    { name: 'the VIP', topology: withEndpoint('10.0.0.100') },
    { name: 'none (reported by another rule)', topology: withEndpoint('') },
  ],
  invalid: [
    {
      name: 'the address of a master',
      topology: withEndpoint('10.0.0.12'),
      diagnostics: [
        { messageId: 'node', severity: 'error', targets: ['cluster', 'host-m2', 'm2'] },
      ],
      fix: 'suggestion',
    },
    {
      name: 'the name of the only master, a warning',
      topology: withEndpoint('Master-1', 1),
      diagnostics: [{ messageId: 'node', severity: 'warning' }],
      fix: 'suggestion',
    },
    {
      name: 'an IPv6 address in brackets',
      topology: withEndpoint('[fd00::0:1]').with((design) =>
        design.hosts[0]?.addresses.push('fd00::1'),
      ),
      diagnostics: [{ messageId: 'node', targets: ['cluster', 'host-m1', 'm1'] }],
      fix: 'suggestion',
    },
  ],
});
