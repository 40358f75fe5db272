import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { domainChain, indexTopology } from '../graph/topology-index.ts';
import { cardWidthOf, nestedLocationsLabel, unframedLocationNames } from './card-width.ts';
import { layoutGridOf } from './grid.ts';
import { widthOf } from './text-size.ts';

/** Three zones with `racks` racks each. Every host has its own hypervisor. */
const inRacks = (masters: number, racks: number) =>
  indexTopology(
    topology()
      .zones(3)
      .stacked(masters)
      .loadBalancers(6)
      .with(({ hosts, failureDomains }) => {
        for (const [at, host] of hosts.entries()) {
          const parent = host.failureDomain!;
          const [rack, id] = [`${parent}-r${Math.floor(at / 3) % racks}`, `esx-${at}`];
          if (failureDomains.every((each) => each.id !== rack))
            failureDomains.push({ id: rack, name: rack, kind: 'rack', parent });
          failureDomains.push({ id, name: id, kind: 'hypervisor', parent: rack });
          host.failureDomain = id;
        }
      })
      .build(),
  );

it('keeps the frames of racks if only those of hypervisors make the table too wide', () => {
  const kinds = new Set(layoutGridOf(inRacks(3, 2)).frames.map(({ kind }) => kind));
  expect([...kinds]).toEqual(['zone', 'rack']);
});

it('shows each location of a master or load balancer as a frame, or on a card with room for it', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 3, max: 9 }),
      fc.integer({ min: 1, max: 4 }),
      (masters, racks) => {
        const index = inRacks(masters, racks);
        for (const { hosts, frame } of layoutGridOf(index).rows.flatMap(({ cards }) => cards)) {
          const namesAround = (id: string | undefined) =>
            domainChain(index, id).map(({ name }) => name);
          const onCard = unframedLocationNames(index, hosts[0]!, frame);
          expect([...onCard.toReversed(), ...namesAround(frame)]).toEqual(
            namesAround(hosts[0]!.failureDomain),
          );
          expect(widthOf(nestedLocationsLabel(onCard), { size: 12 }) + 45).toBeLessThan(
            cardWidthOf(index),
          );
        }
      },
    ),
    { numRuns: 25 },
  );
});
