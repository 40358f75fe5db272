import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './family-mismatch.ts';

const v6 = { podSubnets: ['fd00:10:244::/56'], serviceSubnets: ['fd00:10:96::/112'] };

ruleTester(rule, {
  valid: [
    { name: 'IPv4', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
    {
      name: 'dual stack',
      topology: topology()
        .cluster({
          podSubnets: ['10.244.0.0/16', 'fd00:10:244::/56'],
          serviceSubnets: ['10.96.0.0/16', 'fd00:10:96::/112'],
        })
        .stacked(3),
    },
    {
      name: 'invalid addresses (reported by another rule)',
      topology: topology()
        .cluster({ podSubnets: ['x'] })
        .stacked(1),
    },
  ],
  invalid: [
    {
      name: 'pods with both families, services with one',
      topology: topology()
        .cluster({ podSubnets: ['10.244.0.0/16', 'fd00:10:244::/56'] })
        .stacked(3),
      diagnostics: [
        {
          messageId: 'networks',
          severity: 'error',
          targets: ['cluster'],
          data: { pods: 'IPv4 + IPv6', services: 'IPv4' },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'two IPv4 service networks',
      topology: topology()
        .cluster({ serviceSubnets: ['10.96.0.0/16', '10.97.0.0/16'] })
        .stacked(3),
      diagnostics: [{ messageId: 'twice', targets: ['cluster'], data: { family: 'IPv4' } }],
      fix: 'none',
    },
    {
      name: 'an IPv6 VIP on IPv4 hosts',
      topology: topology().stacked(3).loadBalancers(2).vip('fd00::10'),
      diagnostics: [{ messageId: 'virtualIp', targets: ['vip', 'host-lb1', 'host-lb2'] }],
      fix: 'suggestion',
    },
    {
      name: 'an IPv6 endpoint with IPv4 masters',
      topology: topology().cluster({ endpoint: '[fd00::10]' }).stacked(1),
      diagnostics: [{ messageId: 'endpoint', targets: ['cluster', 'host-m1'] }],
      fix: 'none',
    },
    {
      name: 'IPv6 services with IPv4 masters',
      topology: topology().cluster(v6).stacked(1),
      diagnostics: [{ messageId: 'masters', targets: ['host-m1'], data: { families: 'IPv6' } }],
      fix: 'suggestion',
    },
    {
      name: 'one IPv6 master among IPv4 masters',
      topology: topology()
        .stacked(3)
        .with(({ hosts }) => void (hosts[2]!.addresses = ['fd00::13'])),
      diagnostics: [{ messageId: 'nodes', targets: ['host-m3'], data: { families: 'IPv4' } }],
      fix: 'none',
    },
    {
      name: 'k3s with dual stack on hosts without IPv6',
      topology: topology()
        .cluster({
          installer: 'k3s',
          podSubnets: ['10.244.0.0/16', ...v6.podSubnets],
          serviceSubnets: ['10.96.0.0/16', ...v6.serviceSubnets],
        })
        .stacked(3),
      diagnostics: [{ messageId: 'installer' }],
      fix: 'none',
    },
  ],
});
