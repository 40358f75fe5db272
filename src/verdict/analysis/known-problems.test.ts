import { describe, expect, it } from 'vitest';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { computeTolerance } from './compute-tolerance.ts';
import { explainScenario } from './scenario/explain-scenario.ts';

type Change = (design: Topology) => void;
type Case = readonly [what: string, design: TopologyBuilder, verdict: RegExp];

/** Two load balancers with a VIP, and three stacked masters in three zones. */
const withBalancerPair = (): TopologyBuilder =>
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
const withExternalEtcd = (): TopologyBuilder =>
  topology().zones(3).controlPlanes(3).externalEtcd(5).loadBalancers(2).vip('10.0.0.100');

const firewallAllowing =
  (allow: readonly string[], ...zones: readonly string[]): Change =>
  ({ network }) => {
    network.firewalls = zones.map((failureDomain) => ({ failureDomain, allow: [...allow] }));
  };

const moveToIpv6: Change = (design) => {
  design.cluster.podSubnets = ['fd01::/48'];
  design.cluster.serviceSubnets = ['fd02::/112'];
  for (const [at, host] of design.hosts.entries()) host.addresses = [`fd00::${at + 1}`];
  for (const endpoint of design.endpoints) {
    if ('address' in endpoint) endpoint.address = 'fd00::100';
  }
};

const etcdOption =
  (name: string, value: string): Change =>
  ({ etcdClusters }) => {
    etcdClusters[0]!.options = [{ name, value }];
  };

const allZones = ['zone-a', 'zone-b', 'zone-c'] as const;
const down = /^The API is unavailable: /;

const unreachable: readonly Case[] = [
  ['all zones', withBalancerPair().with(firewallAllowing(['tcp/22'], ...allZones)), down],
  [
    'all zones, in another order',
    withBalancerPair().with(firewallAllowing([], 'zone-c', 'zone-a', 'zone-b')),
    down,
  ],
  [
    'a cloud load balancer outside',
    topology()
      .zones(3)
      .controlPlanes(3)
      .externalEtcd(5)
      .cloudLoadBalancer()
      .with(firewallAllowing([], ...allZones)),
    down,
  ],
  [
    'IPv6',
    withBalancerPair()
      .with(moveToIpv6)
      .with(firewallAllowing(['vrrp'], ...allZones)),
    down,
  ],
  [
    'kube-vip',
    topology()
      .zones(3)
      .stacked(3)
      .kubeVip('10.0.0.100')
      .with(firewallAllowing(['tcp/2379-2380'], ...allZones)),
    /a firewall blocks some nodes from reaching master-1, master-2, master-3\.$/,
  ],
  [
    'only the port of kube-apiserver',
    withBalancerPair().with(firewallAllowing(['vrrp', 'tcp/2379-2380', 'tcp/10250'], ...allZones)),
    down,
  ],
];

const withoutEtcd: readonly Case[] = [
  [
    'between members, with one zone left over',
    withExternalEtcd().with(firewallAllowing(['vrrp', 'tcp/6443'], 'zone-a', 'zone-b')),
    /etcd-1, etcd-2, etcd-3, … are unable to reach the other etcd members\.$/,
  ],
  [
    'between masters and members',
    withExternalEtcd().with(firewallAllowing(['vrrp', 'tcp/6443', 'tcp/2380'], ...allZones)),
    // Each master still reaches the members in its zone.
    /^Survives.* Design error: Firewall/,
  ],
  [
    'between masters and members in other zones',
    topology()
      .zones(2)
      .controlPlanes(3, { in: ['zone-a'] })
      .externalEtcd(3, { in: ['zone-b'] })
      .loadBalancers(2, { in: ['zone-a'] })
      .vip('10.0.0.100')
      .with(firewallAllowing(['vrrp', 'tcp/6443', 'tcp/2380'], 'zone-b')),
    /master-1, master-2, master-3 get no response from etcd-1, etcd-2, etcd-3\.$/,
  ],
  [
    'around one of three zones, so that one more failure is fatal',
    withExternalEtcd().with(firewallAllowing(['vrrp', 'tcp/6443', 'tcp/2379'], 'zone-a')),
    /^Fails if etcd-2, etcd-3 or etcd-5 is lost: etcd-1, etcd-4 are unable to reach the other etcd members\./,
  ],
  [
    'IPv6',
    withExternalEtcd()
      .with(moveToIpv6)
      .with(firewallAllowing(['vrrp', 'tcp/6443'], ...allZones)),
    /are unable to reach the other etcd members\.$/,
  ],
];

const notStarting: readonly Case[] = [
  [
    'etcd on a name',
    withBalancerPair().with(etcdOption('listen-client-urls', 'https://etcd.example.internal:2379')),
    /etcd-1, etcd-2, etcd-3 do not work\.$/,
  ],
  [
    'external etcd on a name, for peers',
    withExternalEtcd().with(etcdOption('listen-peer-urls', 'https://etcd.example.internal:2380')),
    /do not work\.$/,
  ],
  [
    'kube-apiserver with services of the other family first',
    withBalancerPair().cluster({ serviceSubnets: ['fd00:2::/112', '10.96.0.0/16'] }),
    /kube-apiserver does not start on master-1, master-2, master-3\.$/,
  ],
  [
    'the same in IPv6',
    withBalancerPair()
      .with(moveToIpv6)
      .cluster({ serviceSubnets: ['10.96.0.0/16', 'fd02::/112'] }),
    /kube-apiserver does not start on master-1, master-2, master-3\.$/,
  ],
  [
    'HAProxy with too few files',
    topology().stacked(3).loadBalancers(2, { fileLimit: 100 }).vip('10.0.0.100'),
    /lb-1, lb-2 do not work\.$/,
  ],
  [
    'etcd with a flag that its version removed',
    withBalancerPair().with(etcdOption('enable-v2', 'true')),
    /etcd-1, etcd-2, etcd-3 do not work\.$/,
  ],
];

const heldTwice: readonly Case[] = [
  [
    'a firewall around one',
    withBalancerPair().with(firewallAllowing(['tcp/1-65535'], 'zone-a')),
    /^Two hosts hold vip/,
  ],
  [
    'a firewall around the other',
    withBalancerPair().with(firewallAllowing(['tcp/1-65535'], 'zone-b')),
    /^Two hosts hold vip/,
  ],
  [
    'two of three on one side',
    topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(3)
      .vip('10.0.0.100')
      .with(firewallAllowing(['tcp/1-65535'], 'zone-b')),
    /^Two hosts hold vip/,
  ],
  [
    'IPv6',
    withBalancerPair()
      .with(moveToIpv6)
      .with(firewallAllowing(['tcp/1-65535'], 'zone-a')),
    /^Two hosts hold vip/,
  ],
  [
    'two groups with one address',
    topology()
      .stacked(3)
      .loadBalancers(4)
      .vip('10.0.0.100', { members: ['lb1', 'lb2'] })
      .vip('10.0.0.100', { members: ['lb3', 'lb4'] }),
    /vip, vip-2 do not work\.$/,
  ],
];

const toOtherSubnet =
  (address: string, ...hosts: readonly string[]): Change =>
  (design) => {
    for (const host of design.hosts) if (hosts.includes(host.id)) host.addresses = [address];
  };

const stuck: readonly Case[] = [
  [
    'the standby',
    withBalancerPair().with(toOtherSubnet('10.0.7.1', 'host-lb2')),
    /share a VLAN\. Otherwise: Fails if lb-1 is lost\./,
  ],
  [
    'the first',
    withBalancerPair().with(toOtherSubnet('10.0.7.1', 'host-lb1')),
    /share a VLAN\. Otherwise: The API is unavailable/,
  ],
  [
    'IPv6',
    withBalancerPair().with(moveToIpv6).with(toOtherSubnet('fd00:7::1', 'host-lb2')),
    /share a VLAN\. Otherwise: Fails if lb-1 is lost\./,
  ],
  [
    'a master with kube-vip',
    topology().stacked(3).kubeVip('10.0.0.100').with(toOtherSubnet('10.0.7.1', 'host-m3')),
    /are on the same subnet\. Otherwise: Fails if master-1 is lost/,
  ],
  [
    'the first master with kube-vip',
    topology().stacked(3).kubeVip('10.0.0.100').with(toOtherSubnet('10.0.7.1', 'host-m1')),
    /are on the same subnet\. Otherwise: Fails if master-2 is lost/,
  ],
  [
    'a public cloud',
    withBalancerPair().cluster({ environment: 'aws' }),
    /VIP cannot fail over in AWS\.$/,
  ],
];

describe.each([
  ['a firewall that blocks every way', unreachable],
  ['a firewall that blocks etcd', withoutEtcd],
  ['a program that does not start', notStarting],
  ['a VIP that two hosts hold', heldTwice],
  ['a VIP that cannot move', stuck],
])('the verdict counts %s', (_, cases) => {
  it.each(cases)('%s', (_name, builder, expected) => {
    const index = indexTopology(builder.build());
    const verdict = computeTolerance(index);
    expect(printedVerdict(index)).toMatch(expected);
    expect(explainScenario(index, { failed: [] }).api).toBe(verdict.intact.api);
  });
});

it('does not say that a VIP moves to a host where nobody reaches it', () => {
  const index = indexTopology(
    withBalancerPair().with(toOtherSubnet('10.0.7.1', 'host-lb2')).build(),
  );
  const { api, sides } = explainScenario(index, { failed: ['host-lb1'] });
  expect([api, sides.map(({ moves }) => moves.map(({ to }) => to))]).toEqual([
    'unavailable',
    [[null]],
  ]);
});

it('lets load balancers on one side of a firewall share the VIP', () => {
  const three = topology().zones(3).stacked(3).loadBalancers(3).vip('10.0.0.100');
  const index = indexTopology(three.with(firewallAllowing(['tcp/1-65535'], 'zone-b')).build());
  const apiWithout = (...failed: string[]) => explainScenario(index, { failed }).api;
  expect(apiWithout('host-lb1')).toBe('unavailable');
  // The remaining load balancers still receive each other's VRRP advertisements.
  expect(apiWithout('host-lb2')).toBe('available');
});
