import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './endpoint-mismatch.ts';

const withEndpoint = (endpoint: string) =>
  topology().cluster({ endpoint }).stacked(3).loadBalancers(2).vip('10.0.0.100');

const withVipNamed = (name: string, endpoint = '') =>
  withEndpoint(endpoint).with(({ endpoints }) => void (endpoints[0]!.name = name));

ruleTester(rule, {
  valid: [
    {
      name: 'the VIP of an ingress as the stated address',
      topology: withVipNamed('ingress-vip', '10.0.0.100'),
    },
    { name: 'a VIP named after both', topology: withVipNamed('api-and-ingress') },
    { name: 'a DNS name', topology: withEndpoint('api.example.internal') },
    { name: 'the VIP', topology: withEndpoint('10.0.0.100') },
    { name: 'the address of a load balancer', topology: withEndpoint('10.0.0.14') },
    {
      name: 'the address of a master (reported by another rule)',
      topology: withEndpoint('10.0.0.11'),
    },
    { name: 'an empty endpoint', topology: withEndpoint('') },
    {
      name: 'a VIP without an address',
      topology: topology().cluster({ endpoint: '10.0.0.9' }).stacked(3).kubeVip(''),
    },
    {
      name: 'a cloud load balancer with only a DNS name',
      topology: topology().cluster({ endpoint: '10.0.0.9' }).stacked(3).cloudLoadBalancer(),
    },
    {
      name: 'nothing in front of the masters',
      topology: topology().cluster({ endpoint: '10.0.0.9' }).stacked(3),
    },
  ],
  invalid: [
    {
      name: 'only the VIP of an ingress',
      topology: withVipNamed('ingress-vip'),
      diagnostics: [{ messageId: 'ingress', severity: 'warning' }],
      fix: 'none',
    },
    {
      name: 'an address that nothing in the design has',
      topology: withEndpoint('10.0.0.101'),
      diagnostics: [
        {
          messageId: 'nowhere',
          severity: 'error',
          targets: ['cluster'],
          data: { known: '10.0.0.100, 10.0.0.14, 10.0.0.15' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.endpoint).toBe(''),
    },
    {
      name: 'an address that differs from the kube-vip address',
      topology: topology().cluster({ endpoint: '10.0.0.99' }).stacked(3).kubeVip('10.0.0.100'),
      diagnostics: [{ messageId: 'nowhere', data: { endpoint: '10.0.0.99' } }],
      fix: 'suggestion',
    },
  ],
});
