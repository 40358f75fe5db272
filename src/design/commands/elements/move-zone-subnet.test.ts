import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import type { Topology } from '../../model/topology.ts';
import { planZoneSubnet, subnetsOfZone } from './move-zone-subnet.ts';

/** A master and a load balancer in each of two zones, all in 10.0.0.0/24. */
const stretched = () =>
  topology().zones(2).stacked(2).loadBalancers(2).vip('10.0.0.100').oneSegment();

function typed(design: Topology, zone: string, to: string, from?: string) {
  const plan = planZoneSubnet(indexTopology(design), zone, to, from);
  const after = runCommands(design, plan.command);
  const note = plan.noteAfter(indexTopology(after));
  return { after, note: note && renderMessage(note, 'en') };
}

const addressesOf = ({ hosts }: Topology) => hosts.map(({ addresses }) => addresses.join(' '));

it('moves one zone out of a shared subnet, and says that the VIP cannot follow', () => {
  const { after, note } = typed(stretched().build(), 'zone-b', '10.7.0.0/24');
  expect(addressesOf(after)).toEqual(['10.0.0.11', '10.7.0.12', '10.0.0.13', '10.7.0.14']);
  expect(after.endpoints).toMatchObject([{ address: '10.0.0.100' }]);
  expect(after.network.hostSubnets).toMatchObject([
    { cidr: '10.0.0.0/24' },
    { cidr: '10.7.0.0/24', failureDomain: 'zone-b', stretched: false },
  ]);
  expect(note).toMatch(/^vip cannot fail over to lb-2, which is outside its subnet\./);
});

it('takes the VIP along with its last holder, into a subnet that the zones then share', () => {
  const half = typed(stretched().build(), 'zone-b', '10.7.0.0/24').after;
  const { after, note } = typed(half, 'zone-a', '10.7.0.0/24');
  expect(addressesOf(after)).toEqual(['10.7.0.11', '10.7.0.12', '10.7.0.13', '10.7.0.14']);
  expect(after.endpoints).toMatchObject([{ address: '10.7.0.100' }]);
  expect(after.network.hostSubnets).toEqual([{ cidr: '10.7.0.0/24', stretched: false }]);
  expect(note).toBeUndefined();
});

it('moves only the addresses of the typed IP family', () => {
  const design = stretched()
    .with(({ hosts }) => hosts.forEach((host, at) => host.addresses.push(`fd00::${at + 11}`)))
    .build();
  const { after } = typed(design, 'zone-b', 'fd07::/64');
  expect(addressesOf(after).slice(0, 2)).toEqual(['10.0.0.11 fd00::11', '10.0.0.12 fd07::12']);
  expect(subnetsOfZone(indexTopology(after), 'zone-b')).toHaveLength(2);
});

it('gives placeholders to the hosts of a zone that has no addresses', () => {
  const design = topology()
    .zones(2)
    .stacked(2)
    .with(({ hosts }) => hosts.forEach((host) => (host.addresses = [])))
    .build();
  const [first, second] = typed(design, 'zone-b', '10.7.0.0/24').after.hosts;
  expect(first?.addresses).toEqual([]);
  expect(second).toMatchObject({ addresses: ['10.7.0.10'], placeholders: ['10.7.0.10'] });
});

it.each([
  ['', /^Enter a subnet/],
  ['10.7.0', /not a valid network/],
  ['10.7.0.0/31', /too small for 2 addresses/],
  ['fd00::/64', /same address family/],
  ['10.0.0.0/16', /overlaps 10\.0\.0\.0\/24, which is also in use/],
  ['10.0.0.128/25', /overlaps 10\.0\.0\.0\/24, which is also in use/],
  ['10.96.4.0/24', /pods or services/],
])('refuses “%s”', (to, reason) => {
  expect(() => typed(stretched().build(), 'zone-b', to)).toThrow(reason);
});

it('asks which subnet to move if the zone has two of one family', () => {
  const design = stretched()
    .with(({ hosts }) => void (hosts[1]!.addresses = ['10.5.0.12']))
    .build();
  expect(() => typed(design, 'zone-b', '10.7.0.0/24')).toThrow(/uses 10\.5\.0\.0\/24, 10\.0\.0/);
  const { after } = typed(design, 'zone-b', '10.7.0.0/24', '10.5.0.0/24');
  expect(addressesOf(after)).toEqual(['10.0.0.11', '10.7.0.12', '10.0.0.13', '10.0.0.14']);
});

it('names the settings with a moved address, and says that a running cluster is unchanged', () => {
  const design = topology()
    .zones(2)
    .stacked(2)
    .cluster({ imageRegistry: '10.0.0.12:5000', sshJumpHost: 'me@10.0.0.11' })
    .with(({ checks }) => void (checks.running = true))
    .build();
  expect(typed(design, 'zone-b', '10.7.0.0/24').note).toMatch(
    /: Image registry\. This changes only the design\./,
  );
});
