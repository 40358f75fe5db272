import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import type { Command } from '../command.ts';
import { planNetworkMove } from '../elements/move-network.ts';

const base = topology().loadBalancers(2).stacked(3).workers(2).vip('10.0.0.100').build();
const count = base.hosts.length;

const someAddressEdit = fc.oneof<fc.Arbitrary<Command>[]>(
  fc
    .tuple(fc.constantFrom(...base.hosts), fc.subarray(['10.0.0.77', '10.7.0.1']))
    .map(([{ id }, addresses]) => ({
      type: 'update-element',
      collection: 'hosts',
      id,
      patch: { addresses },
    })),
  fc.constant(planNetworkMove(indexTopology(base), '10.0.0.0/24', '10.8.0.0/24').command),
);

it('keeps the VLAN of each host when addresses change', async () => {
  const someVlans = fc.array(fc.constantFrom(120, 130), { minLength: count, maxLength: count });
  await fc.assert(
    fc.property(someVlans, fc.array(someAddressEdit, { minLength: 1 }), (vlans, commands) => {
      const design = {
        ...base,
        hosts: base.hosts.map((host, at) => ({ ...host, vlan: vlans[at] })),
      };
      expect(runCommands(design, ...commands).hosts.map(({ vlan }) => vlan)).toEqual(vlans);
    }),
  );
});
