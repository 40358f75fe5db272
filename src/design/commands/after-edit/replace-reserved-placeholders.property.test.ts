import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { providerIn } from '../../model/network/environment.ts';
import { cloudProviders } from '../../model/network/providers.ts';
import { templates } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { tryPlan } from '../definition.ts';
import { addressGroups, fillAddresses } from '../elements/fill-addresses.ts';
import { networksInUse, planNetworkMove } from '../elements/move-network.ts';
import { planTypedAddress } from '../series/typed-address.ts';
import { planTypedNetwork } from '../series/typed-network.ts';
import { isPlaceholderIn } from '../../../testing/designs/placeholders.ts';

interface Edit {
  readonly plan: (index: TopologyIndex) => Command | undefined;
  /** The address that the user types, which may be reserved. */
  readonly typed?: string;
}

const setCloud = (environment: string): Command => ({
  type: 'update-settings',
  part: 'cluster',
  patch: { environment },
});
const cloud = fc.constantFrom(...cloudProviders);
const subnet = fc.constantFrom('10.0.0.0/28', '10.0.0.16/28', '10.0.0.0/27', '10.7.0.0/29');
const onFirstGroup =
  (plan: (index: TopologyIndex, group: ReturnType<typeof addressGroups>[number]) => Command) =>
  (index: TopologyIndex) => {
    const [group] = addressGroups(index, false);
    return group && plan(index, group);
  };

const edit = fc.oneof<fc.Arbitrary<Edit>[]>(
  cloud.map((environment) => ({ plan: () => setCloud(environment) })),
  subnet.map((cidr) => ({
    plan: () => ({
      type: 'update-settings',
      part: 'network',
      patch: { hostSubnets: [{ cidr, stretched: false }] },
    }),
  })),
  subnet.map((cidr) => ({
    plan: (index) => planNetworkMove(index, networksInUse(index)[0]?.cidr ?? '', cidr).command,
  })),
  subnet.map((cidr) => ({
    plan: onFirstGroup((index, group) => planTypedNetwork(index, group, cidr).command),
  })),
  subnet.map((cidr) => ({
    plan: onFirstGroup((index, group) => fillAddresses(index, group, cidr)),
  })),
  fc.constantFrom('10.0.0.1', '10.0.0.12', '10.0.0.28', '10.0.0.251').map((typed) => ({
    typed,
    plan: (index) => planTypedAddress(index, index.topology.hosts[0]!.id, typed),
  })),
  fc.constant({ plan: () => ({ type: 'add-component', kind: 'worker', target: {} }) }),
);

/** Three masters near the edges of a subnet, of which the first few have example addresses. */
const nearEdges = fc
  .tuple(
    fc.shuffledSubarray([2, 3, 4, 5, 13, 14, 18, 253, 254], { minLength: 3, maxLength: 3 }),
    fc.nat(3),
  )
  .map(([octets, examples]) =>
    topology()
      .stacked(3)
      .with(({ hosts, network }) => {
        const addresses = octets.map((octet) => `10.0.0.${octet}`);
        for (const [at, host] of hosts.entries()) host.addresses = [addresses[at]!];
        network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: false });
        for (const host of hosts.slice(0, examples)) host.placeholders = host.addresses;
      })
      .build(),
  );
const start = fc.oneof(
  nearEdges,
  nearEdges,
  fc.constantFrom(...templates.map((each) => each.build())),
);

const addressesOf = ({ hosts }: Topology) => hosts.flatMap(({ addresses }) => addresses);

/** Does not call `isReservedAddress`, which is under test. All subnets here have a prefix of at least 24. */
function isReserved({ cluster, network }: Topology, address: string): boolean {
  const [first, last] = providerIn(cluster.environment).reserved;
  return network.hostSubnets.some(({ cidr }) => {
    const [, start = '', base, length] = /^(.*\.)(\d+)\/(\d+)$/.exec(cidr) ?? [];
    const size = 2 ** (32 - Number(length));
    const offset = address.startsWith(start) ? Number(address.split('.')[3]) - Number(base) : -1;
    return offset >= 0 && offset < size && (offset < first || offset >= size - last);
  });
}

it('leaves no reserved address that Quorate has suggested or just assigned', async () => {
  const count = countCases(50);
  await fc.assert(
    fc.property(start, cloud, fc.array(edit, { minLength: 4 }), (template, first, edits) => {
      let design = template;
      const all: Edit[] = [{ plan: () => setCloud(first) }, ...edits];
      for (const { plan, typed } of all) {
        const before = design;
        const command = tryPlan(() => plan(indexTopology(before))).plan;
        const result = command && applyCommand(before, command);
        if (!result?.ok) continue;
        const after = (design = result.topology);
        const addresses = addressesOf(after);
        const chosen = addresses.filter(
          (each) => isPlaceholderIn(after, each) || ![typed, ...addressesOf(before)].includes(each),
        );
        count(JSON.stringify([after.cluster.environment, after.network.hostSubnets, chosen]));
        expect(chosen.filter((each) => isReserved(after, each))).toEqual([]);
        const examples = addresses.filter((each) => isPlaceholderIn(after, each));
        expect(examples).toEqual([...new Set(examples)]);
      }
    }),
  );
});
