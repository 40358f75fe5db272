import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './old-subnet.ts';
import { markPlaceholders } from '../../../../testing/designs/placeholders.ts';

const cluster = () => topology().stacked(3).kubeVip('10.0.0.100');

const withWorkerOutside = () =>
  cluster()
    .oneSegment()
    .workers(1)
    .with(({ hosts }) => void (hosts.at(-1)!.addresses = ['10.0.7.5']));

ruleTester(rule, {
  valid: [
    {
      name: 'a missing network without firewall rules',
      topology: withWorkerOutside().with(({ network }) => void (network.hostFirewall = false)),
    },
    { name: 'no stated subnet', topology: cluster() },
    {
      name: 'a further subnet for workers that are not drawn',
      topology: cluster().oneSegment().oneSegment('10.9.0.0/24'),
    },
    {
      name: 'an example subnet, which no file gets',
      topology: cluster()
        .oneSegment('10.9.0.0/24')
        .with((design) => markPlaceholders(design, ['10.9.0.0/24'])),
    },
  ],
  invalid: [
    {
      name: 'a worker in no stated subnet',
      topology: withWorkerOutside(),
      diagnostics: [{ messageId: 'partial', data: { networks: '10.0.7.0/24' } }],
      fix: 'none',
    },
    {
      name: 'hosts that were renumbered one by one',
      topology: cluster().oneSegment('10.9.0.0/24'),
      diagnostics: [{ messageId: 'left', data: { cidr: '10.9.0.0/24', host: 'master-1' } }],
      fix: 'suggestion',
      fixed: ({ network }) =>
        expect(network.hostSubnets).toEqual([{ cidr: '10.0.0.0/24', stretched: true }]),
    },
  ],
});
