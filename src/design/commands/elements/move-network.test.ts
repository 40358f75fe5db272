import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology, type TopologyBuilder } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import type { Topology } from '../../model/topology.ts';
import { networksInUse, planNetworkMove, planRetypedNetwork } from './move-network.ts';
import { describeSettingsLeftBehind } from './settings-left-behind.ts';

const cluster = () =>
  topology().stacked(2).loadBalancers(1).vip('10.0.0.100', { prefixLength: 24 });

function moved(builder: TopologyBuilder, to: string, from = '10.0.0.0/24') {
  const design = builder.build();
  return runCommands(design, planNetworkMove(indexTopology(design), from, to).command);
}

it('moves hosts, VIP, endpoint and subnet together, and leaves other machines', () => {
  const design = cluster()
    .cluster({ endpoint: '10.0.0.100' })
    .oneSegment()
    .with(({ network, hosts }) => {
      network.dnsServers = ['10.0.0.2'];
      hosts[1]!.placeholders = ['10.0.0.12', 'eth0'];
    });
  expect(moved(design, '10.77.4.0/22')).toMatchObject({
    hosts: [
      { addresses: ['10.77.4.11'] },
      { addresses: ['10.77.4.12'], placeholders: ['10.77.4.12', 'eth0'] },
      {},
    ],
    endpoints: [{ address: '10.77.4.100', prefixLength: 22 }],
    cluster: { endpoint: '10.77.4.100' },
    network: { hostSubnets: [{ cidr: '10.77.4.0/22', stretched: true }], dnsServers: ['10.0.0.2'] },
  });
});

it('replaces the moved addresses in free texts, but only whole ones', () => {
  const stays = 'DNS 10.0.0.2, 10.0.0.110, 110.0.0.11, 1.10.0.0.11 and 10.0.0.11.5';
  const design = cluster().with((each) => {
    each.metadata.description = 'API: https://10.0.0.100:6443';
    each.endpoints[0]!.name = 'VIP 10.0.0.100';
    each.notes = [
      { id: 'note-1', text: '地址10.0.0.11,10.0.0.12 and VIP 10.0.0.100.' },
      { id: 'note-2', text: stays },
    ];
  });
  expect(moved(design, '10.7.0.0/16', '10.0.0.0/16')).toMatchObject({
    metadata: { description: 'API: https://10.7.0.100:6443' },
    endpoints: [{ name: 'VIP 10.7.0.100' }],
    notes: [{ text: '地址10.7.0.11,10.7.0.12 and VIP 10.7.0.100.' }, { text: stays }],
  });
});

it('replaces a moved IPv6 address in a note, however it is spelled', () => {
  const design = topology()
    .stacked(1)
    .with((each) => {
      each.hosts[0]!.addresses = ['fd00::11'];
      each.notes = [{ id: 'note-1', text: '[FD00:0::11]:22, fd00::11: not fd00::11:1' }];
    });
  expect(moved(design, 'fd07::/64', 'fd00::/64').notes).toMatchObject([
    { text: '[fd07::11]:22, fd07::11: not fd00::11:1' },
  ]);
});

it.each([
  ['contains them', '10.0.0.0/16', ['10.0.0.11', '10.0.0.12', '10.0.0.13']],
  ['is smaller', '10.7.0.32/27', ['10.7.0.43', '10.7.0.44', '10.7.0.45']],
  ['has a DHCP range there', '10.8.0.0/24', ['10.8.0.21', '10.8.0.22', '10.8.0.16']],
])('gives the hosts addresses if the new network %s', (_, to, addresses) => {
  const { hosts, network } = moved(
    cluster().with((design) => design.network.dhcpRanges.push('10.8.0.11-10.8.0.15')),
    to,
  );
  expect(hosts.flatMap((host) => host.addresses)).toEqual(addresses);
  expect(network.hostSubnets).toEqual([{ cidr: to, stretched: false }]);
});

it.each([
  ['10.7.0.0/30', /too small for 4 addresses/],
  ['fd00::/64', /same address family/],
  ['10.5.0.0/16', /overlaps 10\.5\.0\.0\/24/],
  ['10.96.4.0/24', /pods or services/],
  ['10.7.0', /not a valid network/],
])('refuses %s', (to, reason) => {
  const design = topology()
    .zones(2)
    .stacked(2, { in: ['zone-a'] })
    .loadBalancers(1, { in: ['zone-a'] })
    .vip('10.0.0.100')
    .workers(1, { in: ['zone-b'] })
    .with(({ hosts }) => void (hosts.at(-1)!.addresses = ['10.5.0.11']));
  expect(() => moved(design, to)).toThrow(reason);
});

it.each([
  ['10.7.0.0/24', 'Move 4 addresses'],
  ['10.7.0.0/28', 'Renumber 4 addresses'],
])('says whether the hosts keep their numbers in %s', (to, label) => {
  const plan = planNetworkMove(indexTopology(cluster().build()), '10.0.0.0/24', to);
  expect(renderMessage(plan.label, 'en')).toBe(label);
});

it('names the networks in use if `from` is none of them', () => {
  expect(() => moved(cluster(), '10.7.0.0/24', '10.1.0.0/24')).toThrow(/are in 10\.0\.0\.0\/24/);
});

/** Three masters in 10.0.0.0/24, 10.0.1.0/24 and 10.0.2.0/24, which are only assumed. */
const inThreeNetworks = (zones: number) =>
  topology()
    .zones(zones)
    .stacked(3)
    .with(({ hosts }) => hosts.forEach((host, at) => (host.addresses = [`10.0.${at}.11`])));

const networksOf = (design: Topology) =>
  networksInUse(indexTopology(design)).map(({ cidr, declared }) => (declared ? cidr : `${cidr}?`));

it.each([1, 3])('moves a range with the networks of %i zones, and states no subnet', (zones) => {
  const design = moved(inThreeNetworks(zones), '10.77.0.0/16', '10.0.0.0/16');
  expect(networksOf(design)).toEqual(['10.77.0.0/24?', '10.77.1.0/24?', '10.77.2.0/24?']);
});

it.each([
  [1, '10.0.0.0/22', ['10.77.0.0/22']],
  [3, '10.0.0.0/24', ['10.77.0.0/22', '10.0.1.0/24?', '10.0.2.0/24?']],
])(
  'takes the neighbours along to a typed /22, unless routed: %i zones',
  (zones, from, networks) => {
    const design = inThreeNetworks(zones).build();
    const plan = planRetypedNetwork(indexTopology(design), '10.0.0.0/24', '10.77.0.0/22');
    expect([plan.from, networksOf(runCommands(design, plan.command))]).toEqual([from, networks]);
  },
);

it('names each setting that stays in the old network once', () => {
  const settings = { imageRegistry: '10.0.0.13:5000', sshJumpHost: 'me@10.0.0.13' };
  const design = moved(
    cluster()
      .cluster({ endpoint: '10.0.0.100', ...settings })
      .with(({ network }) => network.dnsServers.push('10.0.0.2', '10.0.0.3')),
    '10.7.0.0/24',
  );
  const left = describeSettingsLeftBehind(design, '10.0.0.0/24', '10.7.0.0/24');
  expect(renderMessage(left!, 'en')).toMatch(
    /0\/24: Image registry, SSH jump host, Host DNS servers\.$/,
  );
  expect(describeSettingsLeftBehind(design, '10.0.0.0/24', '10.0.0.0/22')).toBeUndefined();
});

it('says which VLAN the hosts keep in another network', () => {
  const builder = cluster().with(({ hosts }) => hosts.forEach((host) => (host.vlan = 310)));
  const design = moved(builder, '10.7.0.0/24');
  expect(
    renderMessage(describeSettingsLeftBehind(design, '10.0.0.0/24', '10.7.0.0/24')!, 'en'),
  ).toBe(
    'The hosts in 10.7.0.0/24 still have VLAN 310. If this network uses another VLAN, change it on these hosts.',
  );
  expect(describeSettingsLeftBehind(design, '10.7.0.0/24', '10.7.0.0/22')).toBeUndefined();
});

it('names several VLANs in the plural', () => {
  const builder = cluster().with(({ hosts }) =>
    hosts.forEach((host, at) => (host.vlan = at === 0 ? 410 : 411)),
  );
  const design = moved(builder, '10.7.0.0/24');
  expect(
    renderMessage(describeSettingsLeftBehind(design, '10.0.0.0/24', '10.7.0.0/24')!, 'en'),
  ).toContain('still have VLANs 410 and 411.');
});

it('takes the neighbours along if their zones share a layer-2 network', () => {
  const design = inThreeNetworks(3).build();
  for (const zone of design.failureDomains) zone.segment = 'net-1';
  const plan = planRetypedNetwork(indexTopology(design), '10.0.0.0/24', '10.77.0.0/22');
  expect(networksOf(runCommands(design, plan.command))).toEqual(['10.77.0.0/22']);
});

it('splits an assumed network into typed smaller ones, and changes no address', () => {
  const start = topology()
    .zones(3)
    .stacked(3)
    .with(({ hosts }) => {
      for (const [at, host] of hosts.entries()) host.addresses = [`10.0.0.${64 * at + 11}`];
    })
    .build();
  const cidrs = ['10.0.0.0/26', '10.0.0.64/26', '10.0.0.128/26'];
  const { hosts, network } = cidrs.reduce(
    (design, cidr) =>
      runCommands(design, planRetypedNetwork(indexTopology(design), '10.0.0.0/24', cidr).command),
    start,
  );
  expect([hosts, network.hostSubnets.map(({ cidr }) => cidr)]).toEqual([start.hosts, cidrs]);
});
