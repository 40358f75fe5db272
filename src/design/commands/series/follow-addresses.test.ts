import { describe, expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import {
  addressesWithMarks,
  shownNames,
  neutralSketch,
  typeAddress,
  typeName,
} from '../../../testing/designs/sketch.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import { templateById, templates } from '../../model/templates/registry.ts';
import type { FailureDomainKind, Host, Topology } from '../../model/topology.ts';
import { tryPlan } from '../definition.ts';
import { addressRows } from './follow-addresses.ts';
import { planHostMove } from './typed-address.ts';
import {
  groupsWithoutNetwork,
  planTypedNetwork,
  realNetworksOf,
  suggestedAddressRows,
} from './typed-network.ts';
import { isPlaceholderIn } from '../../../testing/designs/placeholders.ts';

const threeOf = (kind: FailureDomainKind): Topology => neutralSketch(kind, ['a', 'b', 'c']);
const template = (): Topology => templateById('stacked-3-zones')!.build();

/** Types `row=text` pairs, where the first host is row 0. */
const typed = (start: Topology, text: string): Topology =>
  text.split(' ').reduce((design, pair) => {
    const [row, address = ''] = pair.split('=');
    return typeAddress(design, design.hosts[Number(row)]!.id, address);
  }, start);

const idOf = (design: Topology, name: string): string =>
  [...design.hosts, ...design.endpoints].find((each) => each.name === name)!.id;

/** The last bytes of the addresses, in the order of the table. */
const lastBytes = (design: Topology): string =>
  addressRows(indexTopology(design))
    .map(({ addresses: [first = ''] }) => first.split('.').at(-1))
    .join(' ');

function withNetwork(design: Topology, text: string): Topology {
  const index = indexTopology(design);
  return runCommands(
    design,
    planTypedNetwork(index, groupsWithoutNetwork(index)[0]!, text).command,
  );
}

it.each([
  ['0=10.6.1.21', '21 (22) (23) (31) (32) (33)'],
  ['0=10.6.1.21 0=10.6.1.22', '22 (23) (24) (31) (32) (33)'],
  ['0=10.7.1.21 0=10.6.1.30', '30 (31) (32) (41) (42) (43)'],
  ['0=10.6.1.21 3=10.6.2.5', '21 (22) (23) 10.6.2.5 (10.6.2.6) (10.6.2.7)'],
  ['1=10.6.1.22', '(23) 22 (24) (31) (32) (33)'],
  ['0=10.6.1.253', '253 (254) (10) (11) (12) (13)'],
  ['0=10.6.1', '10.6.1 - - - - -'],
  ['0=fd00::11', 'fd00::11 (fd00::12) (fd00::13) (fd00::14) (fd00::15) (fd00::16)'],
  [
    '0=10.6.1.21,fd00::21',
    '21,fd00::21 (22),(fd00::22) (23),(fd00::23) (31),(fd00::24) (32),(fd00::25) (33),(fd00::26)',
  ],
])('on hypervisors, %s gives %s', (text, expected) => {
  expect(addressesWithMarks(typed(threeOf('hypervisor'), text)).replaceAll('10.6.1.', '')).toBe(
    expected,
  );
});

it.each([
  ['zone', '0=1.0.11', '1.0.11 - - (1.0.21) - -'],
  ['zone', '0=1.0.11 1=1.0.12', '1.0.11 1.0.12 (1.0.13) (1.0.21) (1.0.22) (1.0.23)'],
  ['zone', '0=1.0.11 1=2.0.11 2=3.0.11', '1.0.11 2.0.11 3.0.11 (1.0.21) (2.0.21) (3.0.21)'],
  ['rack', '0=1.1.11 1=1.2.11', '1.1.11 1.2.11 - (1.1.21) (1.2.21) -'],
] as const)('a network leaves its %s only on evidence: %s', (kind, text, expected) => {
  const design = typed(threeOf(kind), text.replaceAll('=', '=10.'));
  expect(addressesWithMarks(design).replaceAll('10.', '')).toBe(expected);
});

it('gives a new host no network that a typed one would not give it', () => {
  const design = typed(threeOf('zone'), '0=10.1.0.11');
  const addressesIn = (failureDomain: string) =>
    runCommands(design, { type: 'add-host', kind: 'control-plane', failureDomain }).hosts.at(-1)
      ?.addresses;
  expect([addressesIn('place-0'), addressesIn('place-1')]).toEqual([['10.1.0.12'], []]);
});

it('leaves the addresses after a typed one to its role, and replaces the examples of a template', () => {
  const design = typeAddress(template(), idOf(template(), 'master-1'), '10.6.1.11');
  expect(lastBytes(design)).toBe('10 14 15 11 12 13 21 22 23');
  expect(design.network.hostSubnets).toEqual([]);
  expect(lastBytes(typeAddress(design, idOf(design, 'api-vip'), '10.6.1.254'))).toBe(
    '254 10 14 11 12 13 21 22 23',
  );
});

it('counts an address as no suggestion in another site, and replaces it after a move in Hosts', () => {
  const design = typed(threeOf('zone'), '0=10.1.0.11 1=10.2.0.11');
  const { id } = design.hosts[3]!;
  const dragged = runCommands(design, { type: 'move-host', host: id, failureDomain: 'place-1' });
  expect(
    [design, dragged].map((each) => suggestedAddressRows(indexTopology(each)).has(id)),
  ).toEqual([true, false]);
  const movedTo = (place: string) =>
    runCommands(design, planHostMove(indexTopology(design), id, place)).hosts[3]?.addresses;
  expect([movedTo('place-1'), movedTo('place-2')]).toEqual([['10.2.0.21'], []]);
});

describe('a prefix', () => {
  it.each(['10.6.1.21/22', '10.6.1.21 255.255.252.0', '１０.６.１.２１／２２'])(
    'in %s states the network',
    (text) => {
      const design = typeAddress(template(), idOf(template(), 'master-1'), text);
      expect(design.network.hostSubnets).toEqual([{ cidr: '10.6.0.0/22', stretched: false }]);
      expect(addressesWithMarks(design)).toContain('10.6.1.21 (10.6.1.22) (10.6.1.23)');
    },
  );

  it('is that of a VIP too', () => {
    const design = typeAddress(template(), idOf(template(), 'api-vip'), '10.6.1.9/23');
    expect(design.endpoints).toMatchObject([{ address: '10.6.1.9', prefixLength: 23 }]);
  });

  it('is refused if it would be lost, or replace several networks', () => {
    const routed = typed(threeOf('zone'), '0=10.1.0.11/24 1=10.2.0.11/24');
    const reasonOf = (edit: () => Topology) => renderMessage(tryPlan(edit).refusal!, 'en');
    expect(reasonOf(() => typed(routed, '2=10.3.0.11/8'))).toContain('several networks');
    const fronted = runCommands(routed, { type: 'add-endpoint', kind: 'external-lb' });
    const { id } = fronted.endpoints[0]!;
    expect(reasonOf(() => typeAddress(fronted, id, '10.9.0.5/24'))).toContain('Remove /24');
  });
});

describe('a typed network', () => {
  it.each([
    ['a sketch', threeOf('zone')] as const,
    ...templates.map((each) => [each.id, each.build()] as const),
  ])('gives each host of %s a suggested address', (_, start) => {
    let design = start;
    for (const at of groupsWithoutNetwork(indexTopology(start)).keys())
      design = withNetwork(design, `172.18.${at}.0/24`);
    const addresses = design.hosts.map((host) => host.addresses.join());
    expect(
      addresses.filter((each) => !each.startsWith('172.18.') || !isPlaceholderIn(design, each)),
    ).toEqual([]);
    expect(new Set(addresses).size).toBe(addresses.length);
    expect(groupsWithoutNetwork(indexTopology(design))).toEqual([]);
  });

  it('is real even if a template has it as its example, and confirms no name', () => {
    const design = withNetwork(
      typeName(template(), idOf(template(), 'master-1'), 'cp1'),
      '10.0.0.0/24',
    );
    expect(realNetworksOf(indexTopology(design))).toEqual([
      { cidr: '10.0.0.0/24', declared: true },
    ]);
    expect(design.network.hostSubnets).toEqual([{ cidr: '10.0.0.0/24', stretched: false }]);
    expect(shownNames(design)).toContain('cp1 (cp2) (cp3)');
  });

  it('keeps its hosts in all zones when the first address is typed', () => {
    const design = typed(withNetwork(threeOf('zone'), '10.6.1.0/24'), '0=10.6.1.51');
    expect(lastBytes(design)).toBe('51 52 53 61 62 63');
  });

  it('gives both families, or replaces the examples of the other one', () => {
    expect(withNetwork(threeOf('zone'), '10.1.0.0/24, fd00:1::/64').hosts[0]?.addresses).toEqual([
      '10.1.0.10',
      'fd00:1::a',
    ]);
    expect(addressesWithMarks(withNetwork(template(), 'fd00:1::/64'))).not.toContain('10.0.0.');
  });

  it('is asked for each site that the first address does not reach', () => {
    const first = typed(threeOf('zone'), '0=10.1.0.11');
    expect(groupsWithoutNetwork(indexTopology(first)).map(({ location }) => location)).toEqual([
      'place-1',
      'place-2',
    ]);
    const design = withNetwork(withNetwork(first, '10.2.0.0/24'), '10.1.0.0/24');
    expect(design.network.hostSubnets).toEqual([
      { cidr: '10.2.0.0/24', failureDomain: 'place-1', stretched: false },
      { cidr: '10.1.0.0/24', stretched: false },
    ]);
    expect(lastBytes(design)).toBe('11 10 12 21 11 22');
  });

  it('is refused if it is too small', () => {
    const { refusal } = tryPlan(() => withNetwork(template(), '10.6.1.0/29'));
    expect(refusal && renderMessage(refusal, 'en')).toContain(
      'does not have enough free addresses',
    );
  });
});

it('leaves the suggestions of other roles when a role gets a further address', () => {
  const design = typed(template(), '2=10.50.9.21');
  const [{ id }] = design.hosts as [Host];
  const patch = { addresses: ['10.50.9.5'] };
  const suggested = runCommands(design, {
    type: 'update-element',
    collection: 'hosts',
    id,
    patch,
    placeholder: true,
  });
  expect(typed(suggested, '3=10.50.9.42').hosts[0]!.addresses).toEqual(['10.50.9.5']);
});

it.each(templates)('suggests no address of the template $id because it was there', ({ build }) => {
  const suggestedAfter = (network: string, { id }: Host): string[] => {
    const index = indexTopology(typeAddress(build(), id, `${network}.111`));
    return addressRows(index)
      .filter((row) => suggestedAddressRows(index).has(row.id))
      .map((row) => `${row.id} ${row.addresses.join().replace(network, '')}`);
  };
  for (const host of build().hosts) {
    const ofTemplate = host.addresses[0]!.replace(/\.\d+$/, '');
    expect(suggestedAfter(ofTemplate, host)).toEqual(suggestedAfter('192.168.7', host));
  }
});
