import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './plugin-blocked.ts';

const others = ['tcp/6443', 'tcp/10250', 'tcp/2379-2380'];
const withFirewall = (allow: string[] = [], zones = ['zone-a', 'zone-b', 'zone-c']) =>
  topology()
    .zones(3)
    .stacked(3, { in: zones })
    .cloudLoadBalancer('other')
    .with(({ network }) =>
      network.firewalls.push({ failureDomain: 'zone-a', allow: [...others, ...allow] }),
    );
const importedDesign = () =>
  withFirewall().with(({ checks, cluster }) => {
    checks.running = true;
    checks.runningVersion = cluster.kubernetesVersion;
  });

ruleTester(rule, {
  valid: [
    { name: 'the port is allowed', topology: withFirewall(['udp/8472']) },
    { name: 'all nodes are on one side', topology: withFirewall([], ['zone-a']) },
    { name: 'an unknown plugin', topology: withFirewall().cluster({ podNetwork: 'none' }) },
    {
      name: 'the port of Kubespray’s Calico is allowed',
      topology: withFirewall(['udp/4789']).cluster({ installer: 'kubespray' }),
    },
    { name: 'a running cluster that names no plugin', topology: importedDesign() },
  ],
  invalid: [
    {
      name: 'Calico, which Kubespray installs by default',
      topology: withFirewall().cluster({ installer: 'kubespray' }),
      diagnostics: [{ messageId: 'blocked', data: { ports: 'udp/4789' } }],
      fix: 'suggestion',
    },
    {
      name: 'Flannel, which the bundle installs by default',
      topology: withFirewall(),
      diagnostics: [{ messageId: 'blocked', severity: 'warning', data: { ports: 'udp/8472' } }],
      fix: 'suggestion',
    },
    {
      name: 'the port is allowed only for TCP',
      topology: withFirewall(['tcp/8472']),
      diagnostics: [{ messageId: 'blocked' }],
      fix: 'suggestion',
    },
    {
      name: 'the Calico of kubeasz cannot reach etcd',
      topology: withFirewall()
        .cluster({ installer: 'kubeasz', podNetwork: 'calico' })
        .with(({ network }) => {
          network.firewalls = [{ failureDomain: 'zone-a', allow: ['tcp/179'] }];
        }),
      diagnostics: [{ messageId: 'blocked', data: { ports: 'tcp/2379' } }],
      fix: 'suggestion',
    },
    {
      name: 'a running cluster with Cilium',
      topology: importedDesign().cluster({ podNetwork: 'cilium' }),
      diagnostics: [{ messageId: 'blocked' }],
      fix: 'suggestion',
      fixed: ({ network }) =>
        expect(network.firewalls[0]?.allow).toEqual([...others, 'udp/8472', 'tcp/4240']),
    },
  ],
});
