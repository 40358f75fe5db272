/** A template specifies one VLAN across its zones. Only addresses that contradict it raise a question. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addressGroups, fillAddresses } from '../../design/commands/elements/fill-addresses.ts';
import { planNetworkMove } from '../../design/commands/elements/move-network.ts';
import { addressCellCommand } from '../../design/commands/series/typed-address.ts';
import {
  groupsWithoutNetwork,
  planTypedNetwork,
} from '../../design/commands/series/typed-network.ts';
import { hostsInForeignNetwork } from '../../design/graph/host-networks.ts';
import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import { templateById, templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { typeAddress } from '../../testing/designs/sketch.ts';
import { judge } from '../judge/judge.ts';
import { correctionsOf } from './network-answers.ts';
import { withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;

/** The ways in which a user enters an address. */
const entries = {
  typed: (design, id, address) => typeAddress(design, id, address),
  prefixed: (design, id, address) => typeAddress(design, id, `${address}/24`),
  pasted: (design, id, address) =>
    runCommands(design, addressCellCommand(indexTopology(design), id, address)),
} satisfies Record<string, (design: Topology, id: string, address: string) => Topology>;

function fillOpenAddresses(design: Topology, cidr: string): Topology {
  const index = indexTopology(design);
  return runCommands(design, fillAddresses(index, addressGroups(index, false)[0]!, cidr));
}

function typeHostSubnet(design: Topology, cidr: string): Topology {
  const index = indexTopology(design);
  const [group] = groupsWithoutNetwork(index);
  return group ? runCommands(design, planTypedNetwork(index, group, cidr).command) : design;
}

/**
 * A template whose VIP is in the /24 of the first zone, with its addresses entered in any way and
 * order. If `isRouted`, the hosts of each zone have their own /24.
 */
const anyFilledTemplate = (isRouted: boolean): fc.Arbitrary<Topology> =>
  fc
    .record({
      id: fc.constantFrom('stacked-3-zones', 'stacked-5-2-2-1', 'external-5-5-3-zones'),
      // The template's example is 10.0.0.0/24.
      range: fc.constantFrom('10.0', '10.4'),
      first: fc.nat(20),
      movesPlaceholder: fc.boolean(),
      // The step at which `edit --do addresses` fills the other hosts of a flat network.
      fillAt: isRouted ? fc.constant(undefined) : fc.constantFrom(0, 1, 2, undefined),
      hostSubnetAt: fc.constantFrom(0, 1, undefined),
      ways: fc.array(fc.constantFrom('typed', 'prefixed', 'pasted'), { minLength: 1 }),
    })
    .map(({ id, range, first, movesPlaceholder, fillAt, hostSubnetAt, ways }) => {
      let design = templateById(id)!.build();
      const cidr = `${range}.0.0/24`;
      if (movesPlaceholder)
        design = runCommands(
          design,
          planNetworkMove(indexTopology(design), '10.0.0.0/24', cidr).command,
        );
      const zones = design.failureDomains.filter(({ kind }) => kind === 'zone');
      const rows = [
        { id: design.endpoints[0]!.id, zone: 0 },
        ...design.hosts.map((host) => ({
          id: host.id,
          zone: isRouted ? zones.findIndex((each) => each.id === host.failureDomain) : 0,
        })),
      ];
      for (const at of rows.keys()) {
        const row = rows[(first + at) % rows.length]!;
        if (at === hostSubnetAt) design = typeHostSubnet(design, cidr);
        if (at === fillAt) return fillOpenAddresses(design, cidr);
        const enterAddress = entries[ways[at % ways.length]!];
        design = enterAddress(design, row.id, `${range}.${row.zone}.${120 + 7 * at}`);
      }
      return design;
    });

it('is not green if the load balancers of each zone have their own network', async () => {
  await fc.assert(
    fc.property(anyFilledTemplate(true), (design) => {
      expect(colourOf(design)).not.toBe('green');
    }),
    { numRuns: 20 },
  );
});

it('asks about the VIP if a typed address contradicts the VLAN', () => {
  const design = ['10.4.0.11', '10.4.1.12'].reduce(
    (before, address, at) => entries.pasted(before, `host-lb-${at + 1}`, address),
    templateById('stacked-3-zones')!.build(),
  );
  expect(judge(indexTopology(design))).toMatchObject({
    colour: 'amber',
    facts: [{ fact: 'subnet' }],
  });
});

it('forgets the VLAN of a template if the user says that its sites have separate subnets', () => {
  const index = indexTopology(
    ['10.4.0.11', '10.4.1.12'].reduce(
      (before, address, at) => entries.pasted(before, `host-lb-${at + 1}`, address),
      templateById('stacked-3-zones')!.build(),
    ),
  );
  const [separate] = correctionsOf(index, judge(index).needs[0]!);
  const design = runCommands(index.topology, ...separate!.commands);
  expect(design.failureDomains.flatMap(({ segment }) => segment ?? [])).toEqual([]);
  expect(colourOf(design)).toBe('red');
});

it('stays green if all hosts are in one network, however that was entered', async () => {
  const template = templateById('stacked-3-zones')!.build();
  const kept = withOnlyPlaceholders(template, []);
  await fc.assert(
    fc.property(anyFilledTemplate(false), (design) => {
      expect(colourOf(design)).toBe('green');
    }),
    { numRuns: 25, examples: [[kept]] },
  );
});

it.each(templates)('keeps the colour of $id while matching addresses are typed', ({ build }) => {
  let design = build();
  const colour = colourOf(design);
  const rows = [
    ...design.hosts.map(({ id, addresses: [address = ''] }) => ({ id, address })),
    ...design.endpoints.filter(hasHolders),
  ];
  for (const { id, address } of rows) {
    design = typeAddress(design, id, address.replace('10.0.', '10.77.'));
    expect(colourOf(design)).toBe(colour);
  }
});

it.each(['10.0.0', '10.4.0'])('suggests addresses in all zones after %s.50', (network) => {
  const template = templateById('stacked-3-zones')!.build();
  const { hosts } = typeAddress(template, 'host-master-1', `${network}.50`);
  expect(hosts.filter(({ addresses: [own] }) => !own?.startsWith(network))).toEqual([]);
});

function withoutVlan(design: Topology): Topology {
  return {
    ...design,
    failureDomains: design.failureDomains.map((each) => ({ ...each, segment: undefined })),
  };
}

/** A template without its VLAN, whose masters are in 10.4.N.0/24, with N from `thirds`. */
const withMastersIn = (id: string, thirds: readonly number[]): Topology =>
  thirds.reduce(
    (design, third, at) => entries.pasted(design, `host-master-${at + 1}`, `10.4.${third}.5${at}`),
    withoutVlan(templateById(id)!.build()),
  );

it('counts a real network that the user marks as stretched', () => {
  const design = fillOpenAddresses(withMastersIn('stacked-3-zones', [1, 2, 3]), '10.4.1.0/24');
  const patch = { hostSubnets: [{ cidr: '10.4.1.0/24', stretched: true }] };
  const command = { type: 'update-settings', part: 'network', patch } as const;
  expect([design, runCommands(design, command)].map(colourOf)).toEqual(['amber', 'green']);
});

it('finds a master in the network of another site', () => {
  const { hosts, failureDomains } = templateById('stacked-5-2-2-1')!.build();
  const thirds = hosts
    .filter(({ name }) => name.startsWith('master'))
    .map(({ failureDomain }) => 16 * failureDomains.findIndex(({ id }) => id === failureDomain));
  const design = withMastersIn('stacked-5-2-2-1', thirds.with(0, Math.max(...thirds)));
  const found = hostsInForeignNetwork(indexWithoutAssumptions(indexTopology(design)));
  expect([...found.keys()].map(({ name }) => name)).toEqual(['master-1']);
});
