import { expect, it } from 'vitest';
import { printedVerdict } from '../../../../testing/verdict/printed-verdict.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './port-blocked.ts';

const allNeeded = ['tcp/6443', 'tcp/10250', 'tcp/2379-2380'];
const stackedDesign = () => topology().zones(3).stacked(3).cloudLoadBalancer('other');
const withExternalEtcd = () =>
  topology()
    .zones(2)
    .controlPlanes(1, { in: ['zone-a'] })
    .externalEtcd(1, { in: ['zone-a'] })
    .loadBalancers(1, { in: ['zone-b'] })
    .workers(1, { in: ['zone-b'] });

ruleTester(rule, {
  valid: [
    { name: 'no firewall', topology: stackedDesign() },
    {
      name: 'a firewall that allows all needed connections',
      topology: withFirewall(stackedDesign(), 'zone-a', allNeeded),
    },
    {
      name: 'the spelling of firewalld',
      topology: withFirewall(stackedDesign(), 'zone-a', ['6443/tcp', '2379-10250/tcp']),
    },
    {
      name: 'a wide port range',
      topology: withFirewall(stackedDesign(), 'zone-a', ['TCP/1-65535']),
    },
    {
      name: 'a firewall around everything',
      topology: withFirewall(topology().domain('region', 'r').zones(3, 'r').stacked(3), 'r', []),
    },
    {
      name: 'a firewall around a zone without hosts',
      topology: withFirewall(
        topology()
          .zones(2)
          .stacked(3, { in: ['zone-a'] }),
        'zone-b',
        [],
      ),
    },
    {
      name: 'etcd behind a firewall that no etcd connection crosses',
      topology: withFirewall(withExternalEtcd(), 'zone-a', ['tcp/6443', 'tcp/10250']),
    },
  ],
  invalid: [
    {
      name: 'stacked masters behind a firewall that allows nothing',
      topology: withFirewall(stackedDesign(), 'zone-a', ['udp/6443', 'https']),
      diagnostics: [
        {
          messageId: 'api',
          severity: 'error',
          targets: ['zone-a', 'host-m2', 'host-m1'],
          data: { ports: 'tcp/6443' },
        },
        { messageId: 'kubelet', targets: ['zone-a', 'host-m2', 'host-m1'] },
        { messageId: 'etcdClients', data: { ports: 'tcp/2379' } },
        { messageId: 'etcdPeers', data: { ports: 'tcp/2380' } },
      ],
      fix: 'suggestion',
      fixed: ({ network }) =>
        expect(network.firewalls[0]?.allow).toEqual([
          'udp/6443',
          'https',
          'tcp/6443',
          'tcp/10250',
          'tcp/2379',
          'tcp/2380',
        ]),
    },
    {
      name: 'a load balancer with another port than the masters',
      topology: withFirewall(
        withExternalEtcd().with((design) =>
          design.components.forEach((each) => {
            if (each.kind === 'load-balancer') each.port = 8443;
          }),
        ),
        'zone-b',
        ['tcp/10250'],
      ),
      diagnostics: [
        { messageId: 'api', data: { ports: 'tcp/8443', from: 'master-1', to: 'lb-1' } },
        { messageId: 'backends', data: { ports: 'tcp/6443', from: 'lb-1', to: 'master-1' } },
      ],
      fix: 'suggestion',
    },
    {
      name: 'the kubelets of k3s, which only metrics need',
      topology: withFirewall(stackedDesign().cluster({ installer: 'k3s' }), 'zone-a', [
        'tcp/6443',
        'tcp/2379',
        'tcp/2380',
      ]),
      diagnostics: [{ messageId: 'metrics', data: { ports: 'tcp/10250' } }],
      fix: 'suggestion',
    },
    {
      name: 'two ports of Talos in one problem',
      topology: withFirewall(stackedDesign().cluster({ installer: 'talos' }), 'zone-a', allNeeded),
      diagnostics: [{ messageId: 'installer' }],
      fix: 'suggestion',
    },
    {
      name: 'workers that reach the endpoint on another port, but not the masters',
      topology: withFirewall(
        topology()
          .zones(2)
          .stacked(3, { in: ['zone-a'] })
          .loadBalancers(2, { in: ['zone-a'], port: 8443 })
          .vip('10.0.0.100')
          .workers(1, { in: ['zone-b'] }),
        'zone-b',
        ['tcp/8443', 'tcp/10250'],
      ),
      diagnostics: [{ messageId: 'service', data: { ports: 'tcp/6443' } }],
      fix: 'suggestion',
    },
    {
      name: 'the supervisor of RKE2',
      topology: withFirewall(stackedDesign().cluster({ installer: 'rke2' }), 'zone-a', allNeeded),
      diagnostics: [{ messageId: 'installer', data: { ports: 'tcp/9345' } }],
      fix: 'suggestion',
    },
  ],
});

it('does not say that no request arrives if one site lacks the port of the API', () => {
  const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();
  const said = printedVerdict(withFirewall(design, 'zone-c', allNeeded.slice(1)).build());
  expect(said).toMatch(/^A firewall blocks some nodes from reaching the API/);
});

function withFirewall(builder: TopologyBuilder, failureDomain: string, allow: string[]) {
  return builder.with(({ network }) => network.firewalls.push({ failureDomain, allow }));
}
