import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './etcd-exposed.ts';

ruleTester(rule, {
  valid: [
    { name: 'default settings with the bundle’s firewall rules', topology: withFirewalls({}) },
    { name: 'the bundle’s firewall rules', topology: withFirewalls({ hostFirewall: true }) },
    {
      name: 'no firewall rules, but a firewall that blocks etcd’s ports',
      topology: withFirewalls({
        hostFirewall: false,
        firewalls: [{ failureDomain: 'region', allow: ['tcp/6443'] }],
      }),
    },
    {
      name: 'a firewall between members, which must allow them',
      topology: withFirewalls({
        firewalls: [{ failureDomain: 'zone-a', allow: ['tcp/1-65535'] }],
      }),
    },
    {
      name: 'a wide firewall around a zone without etcd',
      topology: withFirewalls({
        firewalls: [{ failureDomain: 'zone-d', allow: ['tcp/1-65535'] }],
      }),
    },
  ],
  invalid: [
    {
      name: 'no firewall rules and no firewall',
      topology: withFirewalls({ hostFirewall: false }),
      diagnostics: [
        {
          messageId: 'unfiltered',
          severity: 'error',
          targets: ['etcd', 'host-m1', 'host-m2', 'host-m3'],
        },
      ],
      fix: 'suggestion',
      fixed: ({ network }) => expect(network.hostFirewall).toBe(true),
    },
    {
      name: 'another installer, whose files have no rules for etcd',
      topology: withFirewalls({ hostFirewall: false }).cluster({ installer: 'kubespray' }),
      diagnostics: [{ messageId: 'unfiltered', severity: 'error' }],
      fix: 'none',
    },
    {
      name: 'no firewall rules, and a firewall that blocks only one of the two ports',
      topology: withFirewalls({
        hostFirewall: false,
        firewalls: [
          { failureDomain: 'zone-a', allow: ['tcp/2379'] },
          { failureDomain: 'zone-b', allow: [] },
        ],
      }),
      diagnostics: [{ messageId: 'unfiltered', targets: ['etcd', 'host-m1', 'host-m3'] }],
      fix: 'suggestion',
    },
    {
      name: 'a firewall around all of them that allows etcd’s ports',
      topology: withFirewalls({
        firewalls: [{ failureDomain: 'region', allow: ['tcp/6443', 'tcp/2000-3000'] }],
      }),
      diagnostics: [{ messageId: 'needless', severity: 'warning', targets: ['region'] }],
      fix: 'none',
    },
  ],
});

function withFirewalls(network: {
  readonly hostFirewall?: boolean;
  readonly firewalls?: { failureDomain: string; allow: string[] }[];
}) {
  return topology()
    .domain('region', 'region')
    .zones(3, 'region')
    .domain('zone', 'zone-d')
    .stacked(3, { in: ['zone-a', 'zone-b', 'zone-c'] })
    .with((document) => Object.assign(document.network, network));
}
