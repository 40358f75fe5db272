import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import { templateById } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { unfilledValuesOf } from '../../site/open-values.ts';
import { addressRows } from '../series/follow-addresses.ts';
import { tryPlan } from '../definition.ts';
import { addressGroups, fillAddresses } from './fill-addresses.ts';
import {
  listedPlaceholders,
  networkValuesOf,
  withOnlyPlaceholders,
} from '../../../testing/designs/placeholders.ts';

const designWithoutAddresses = (zones = 0): Topology =>
  topology()
    .zones(zones)
    .stacked(3)
    .loadBalancers(2)
    .vip('')
    .with(({ hosts }) => {
      for (const host of hosts) host.addresses = [];
    })
    .build();

/** Fills the addresses from one network, or those of each zone from its own. */
function filledDesign(design: Topology, networks: string | readonly string[], from = ''): Topology {
  return [networks].flat().reduce((before, network) => {
    const index = indexTopology(before);
    const [group] = addressGroups(index, typeof networks !== 'string');
    return runCommands(before, fillAddresses(index, group!, network, from));
  }, design);
}

/** The addresses of the VIP, the load balancers and the masters. */
function addressesAfter(design: Topology, network: string, from = ''): string {
  const rows = addressRows(indexTopology(filledDesign(design, network, from)));
  return rows.flatMap(({ addresses }) => addresses).join(' ');
}

const unfilledAddresses = (design: Topology): unknown[] =>
  unfilledValuesOf(indexTopology(design)).flatMap(({ what, example }) =>
    what === 'address' ? [example] : [],
  );

it('begins with the VIP, and each further layer at the next ten', () => {
  expect(addressesAfter(designWithoutAddresses(), '10.20.0.0/24')).toBe(
    [10, 11, 12, 21, 22, 23].map((n) => `10.20.0.${n}`).join(' '),
  );
  expect(unfilledAddresses(filledDesign(designWithoutAddresses(), '10.20.0.0/24'))).toEqual([]);
});

it('leaves no gaps after a typed start, or in a small network', () => {
  expect(addressesAfter(designWithoutAddresses(), '10.20.0.0/24', '10.20.0.100')).toMatch(
    /^10.20.0.100 .* 10.20.0.105$/,
  );
  expect(addressesAfter(designWithoutAddresses(), '10.20.0.0/28')).toMatch(
    /^10.20.0.2 .* 10.20.0.7$/,
  );
});

it('keeps stated addresses, skips them and DHCP ranges, and does not follow them', () => {
  const design = designWithoutAddresses();
  design.hosts[0]!.addresses = ['10.20.0.51'];
  design.hosts[3]!.addresses = ['10.20.0.10'];
  design.network.dhcpRanges = ['10.20.0.11-10.20.0.12'];
  expect(addressesAfter(design, '10.20.0.0/24')).toBe(
    [13, 10, 14, 51, 21, 22].map((n) => `10.20.0.${n}`).join(' '),
  );
});

it.each([
  ['10.20.0.0', '', 'not a valid network'],
  ['10.20.0.0/24', '10.21.0.1', '10.21.0.1 is not in 10.20.0.0/24.'],
  [
    '10.20.0.0/24',
    '10.20.0.252',
    'does not have enough free addresses starting at 10.20.0.252. 6 are needed.',
  ],
])('refuses %s from “%s”', (network, from, reason) => {
  const { refusal } = tryPlan(() => filledDesign(designWithoutAddresses(), network, from));
  expect(refusal && renderMessage(refusal, 'en')).toContain(reason);
});

it('replaces the example subnet of a template with one that is not stretched', () => {
  const after = filledDesign(templateById('stacked-3-zones')!.build(), '172.16.4.0/22');
  expect(after.network.hostSubnets).toEqual([{ cidr: '172.16.4.0/22', stretched: false }]);
  expect(listedPlaceholders(after).filter((each) => networkValuesOf(after).has(each))).toEqual([
    'eth0',
  ]);
});

it('gives each zone its network, and the VIP that of its first holder', () => {
  const after = filledDesign(designWithoutAddresses(3), [
    '10.1.0.0/24',
    '10.2.0.0/24',
    '10.3.0.0/24',
  ]);
  expect(after.hosts.map(({ addresses }) => addresses[0]?.slice(0, 4))).toEqual([
    '10.1',
    '10.2',
    '10.3',
    '10.1',
    '10.2',
  ]);
  expect(after.endpoints).toMatchObject([{ address: '10.1.0.10' }]);
});

it('replaces IPv4 examples with IPv6, and gives both families at once', () => {
  const template = templateById('stacked-3-zones')!.build();
  expect(filledDesign(template, 'fd00:1::/64').hosts[0]?.addresses).toEqual(['fd00:1::b']);
  expect(unfilledAddresses(filledDesign(template, 'fd00:1::/64'))).toEqual([]);
  expect(
    filledDesign(designWithoutAddresses(), '10.1.0.0/24, fd00:1::/64').hosts[3]?.addresses,
  ).toEqual(['10.1.0.11', 'fd00:1::a']);
});

it('leaves the example of the other family an example in a dual-stack cluster', () => {
  const design = topology()
    .stacked(1)
    .cluster({ serviceSubnets: ['10.96.0.0/16', 'fd00:96::/112'] })
    .build();
  design.hosts[0]!.addresses = ['10.0.0.11', 'fd00::11'];
  const half = filledDesign(withOnlyPlaceholders(design, networkValuesOf(design)), '10.1.0.0/24');
  expect(unfilledAddresses(half)).toEqual(['fd00::11']);
  expect(filledDesign(half, 'fd00:1::/64').hosts[0]?.addresses).toEqual(['10.1.0.10', 'fd00:1::a']);
});
