import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import type { LoadBalancer, VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './no-backend-check.ts';

/** A design with two declared subnets: masters in 10.0.0.0/24, load balancers in 10.0.1.0/24. */
const twoSubnetDesign = (
  patch: Partial<VipEndpoint> = {},
  balancer: Partial<LoadBalancer> = {},
): TopologyBuilder =>
  topology()
    .stacked(3)
    .loadBalancers(2, balancer)
    .vip('10.0.1.100', patch)
    .with(({ hosts, network }) => {
      for (const [n, host] of hosts.slice(3).entries()) host.addresses = [`10.0.1.${n + 10}`];
      network.hostSubnets.push(
        { cidr: '10.0.0.0/24', stretched: false },
        { cidr: '10.0.1.0/24', stretched: false },
      );
    });

ruleTester(rule, {
  valid: [
    { name: 'one subnet', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
    {
      name: 'no subnets set',
      topology: twoSubnetDesign().with(({ network }) => {
        network.hostSubnets = [];
      }),
    },
    {
      name: 'a check that includes the masters',
      topology: twoSubnetDesign({ check: 'backends', checkFall: 4 }),
    },
    {
      name: 'NGINX, which cannot report this',
      topology: twoSubnetDesign({}, { software: 'nginx' }),
    },
    {
      name: 'load balancers on the masters',
      topology: topology()
        .stacked(3)
        .loadBalancersOnMasters()
        .vip('10.0.0.100')
        .with(({ network }) => network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: false })),
    },
  ],
  invalid: [
    {
      name: 'a router between the load balancers and the masters',
      topology: twoSubnetDesign(),
      diagnostics: [{ messageId: 'routed', severity: 'info', targets: ['vip', 'lb1', 'lb2'] }],
      fix: 'suggestion',
      fixed: ({ endpoints: [endpoint] }) =>
        expect(endpoint).toMatchObject({ check: 'backends', checkFall: 4 }),
    },
  ],
});
