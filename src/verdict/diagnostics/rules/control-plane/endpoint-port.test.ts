import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './endpoint-port.ts';

const withBalancerPorts = (first: number, second: number) =>
  topology()
    .stacked(3)
    .loadBalancers(1, { port: first })
    .loadBalancers(1, { port: second })
    .vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the same port', topology: withBalancerPorts(6443, 6443) },
    { name: 'a different port than the API server', topology: withBalancerPorts(8443, 8443) },
    {
      name: 'two VIPs with one port each',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, { port: 6443 })
        .loadBalancers(1, { port: 8443 })
        .vip('10.0.0.100', { members: ['lb1'] })
        .vip('10.0.0.101', { members: ['lb2'] }),
    },
    {
      name: 'a cloud load balancer, which has a port for each backend',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, { port: 6443 })
        .loadBalancers(1, { port: 8443 })
        .cloudLoadBalancer()
        .with(({ links }) => {
          links.push(
            { kind: 'forwards', id: 'c1', from: 'cloud', to: 'lb1', mode: 'active' },
            { kind: 'forwards', id: 'c2', from: 'cloud', to: 'lb2', mode: 'active' },
          );
        }),
    },
  ],
  invalid: [
    {
      name: 'two ports behind one VIP',
      topology: withBalancerPorts(6443, 8443),
      diagnostics: [
        {
          messageId: 'differ',
          severity: 'error',
          targets: ['vip', 'lb2'],
          data: { port: 6443, members: 'lb-2' },
        },
      ],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.components.find(({ id }) => id === 'lb2')).toMatchObject({ port: 6443 }),
    },
    {
      name: 'clients that pass the load balancers on the masters by',
      topology: topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100', { port: 6443 }),
      diagnostics: [{ messageId: 'bypass', targets: ['vip', 'lb1', 'lb2', 'lb3'] }],
      fix: 'suggestion',
      fixed: (design) => expect(design.endpoints[0]).not.toHaveProperty('port'),
    },
    {
      name: 'kube-vip on another port than the API servers',
      topology: topology()
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ endpoints }) => Object.assign(endpoints[0]!, { port: 8443 })),
      diagnostics: [{ messageId: 'masters', data: { port: 8443, other: 6443 } }],
      fix: 'suggestion',
    },
    {
      name: 'two ports behind one DNS name',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, { port: 8443 })
        .loadBalancers(1, { port: 6443 })
        .with(({ endpoints, links }) => {
          endpoints.push({ kind: 'dns', id: 'dns', name: 'dns' });
          links.push(
            { kind: 'forwards', id: 'd1', from: 'dns', to: 'lb1', mode: 'active' },
            { kind: 'forwards', id: 'd2', from: 'dns', to: 'lb2', mode: 'active' },
          );
        }),
      diagnostics: [{ messageId: 'differ', targets: ['dns', 'lb2'], data: { port: 8443 } }],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.components.find(({ id }) => id === 'lb2')).toMatchObject({ port: 8443 }),
    },
    {
      name: 'the first port is already used on the other host',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, { port: 6443 })
        .loadBalancers(1, { port: 8443 })
        .vip('10.0.0.100')
        .with((design) => {
          const other = design.components.find(({ id }) => id === 'lb2');
          if (other) other.host = 'host-m1';
        }),
      diagnostics: [{ messageId: 'bypass', targets: ['vip', 'lb2'] }],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.components.find(({ id }) => id === 'lb1')).toMatchObject({ port: 8443 }),
    },
    {
      name: 'two load balancers on one host',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, { port: 6443 })
        .loadBalancers(1, { port: 8443 })
        .vip('10.0.0.100')
        .with((design) => {
          const other = design.components.find(({ id }) => id === 'lb2');
          if (other) other.host = 'host-lb1';
        }),
      diagnostics: [{ messageId: 'differ' }],
      fix: 'none',
    },
  ],
});
