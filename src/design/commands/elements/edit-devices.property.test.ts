import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { hasId } from '../../model/ids.ts';
import { parseTopology } from '../../model/parsing/parse-topology.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';

const device = fc.integer({ min: 1, max: 4 }).map((number) => `f5:device-${number}`);
const zone = fc.constantFrom('zone-a', 'zone-b', 'zone-c');

const command = fc.oneof<fc.Arbitrary<Command>[]>(
  zone.map((failureDomain) => ({ type: 'add-device', endpoint: 'f5', failureDomain })),
  fc
    .tuple(device, fc.option(zone))
    .map(([host, failureDomain]) => ({ type: 'move-host', host, failureDomain })),
  fc.tuple(device, fc.string()).map(([id, name]) => ({ type: 'rename', id, name })),
  fc.tuple(device, device).map(([id, next]) => ({ type: 'reorder', id, next, side: 'before' })),
  device.map((id) => ({ type: 'set-layout', placements: { [id]: { x: 1, y: 2 } } })),
  device.map((on) => ({ type: 'add-note', text: 'On loan', on })),
  fc.oneof(device, zone).map((id) => ({ type: 'remove', ids: [id] })),
);

it('keeps a design readable, adds no host, and leaves nothing of a deleted device', async () => {
  const start = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 12 }), (commands) => {
      const design = commands.reduce((before, each) => {
        const result = applyCommand(before, each);
        return result.ok ? result.topology : before;
      }, start);
      expect(parseTopology(JSON.parse(JSON.stringify(design)))).toEqual({
        ok: true,
        topology: design,
      });
      expect(design.hosts.map(({ id }) => id)).toEqual(start.hosts.map(({ id }) => id));
      const named = [
        ...Object.keys(design.layout),
        ...(design.notes ?? []).map(({ on = '' }) => on),
      ];
      expect(named.filter((id) => !hasId(design, id))).toEqual([]);
    }),
  );
});
