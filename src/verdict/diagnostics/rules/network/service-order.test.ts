import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './service-order.ts';

const [pods4, pods6] = ['10.244.0.0/16', 'fd00:10:244::/56'];
const [services4, services6] = ['10.96.0.0/16', 'fd00:10:96::/112'];

/**
 * Builds three masters, each with one address per prefix. The address ends in the master's number.
 */
const withNetworks = (serviceSubnets: string[], podSubnets: string[], ...prefixes: string[]) =>
  topology()
    .cluster({ serviceSubnets, podSubnets })
    .stacked(3)
    .with(({ hosts }) => {
      for (const [at, host] of hosts.entries()) {
        host.addresses = prefixes.map((prefix) => `${prefix}${at + 1}`);
      }
    });

const both = [services4, services6];

ruleTester(rule, {
  valid: [
    {
      name: 'IPv4 first everywhere',
      topology: withNetworks(both, [pods4, pods6], '10.0.0.', 'fd00::'),
    },
    {
      name: 'IPv6 first everywhere',
      topology: withNetworks(both.toReversed(), [pods6, pods4], 'fd00::', '10.0.0.'),
    },
    { name: 'masters without an address', topology: withNetworks(both, [pods4, pods6]) },
  ],
  invalid: [
    {
      name: 'dual stack with IPv6 services first on IPv4 masters',
      topology: withNetworks(both.toReversed(), [pods4, pods6], '10.0.0.'),
      diagnostics: [{ messageId: 'differs', severity: 'error', data: { family: 'IPv6' } }],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.serviceSubnets).toEqual(both),
    },
    {
      name: 'IPv4 services on masters whose first address is IPv6',
      topology: withNetworks([services4], [pods4], 'fd00::', '10.0.0.'),
      diagnostics: [{ messageId: 'differs', data: { family: 'IPv4' } }],
      fix: 'suggestion',
      fixed: ({ hosts }) => expect(hosts[0]?.addresses).toEqual(['10.0.0.1', 'fd00::1']),
    },
  ],
});
