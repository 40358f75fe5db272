import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../../../design/commands/apply.ts';
import type { Command } from '../../../../design/commands/command.ts';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { copyCommand } from './copy.ts';
import { moveCommand } from './move.ts';
import { displacedPositions } from './part-shapes.ts';
import { shapeDropSpot } from './spot.ts';
import { keyboardMoveCommand, snapRowBounds } from './table-move.ts';

const design = topology()
  .domain('region', 'east')
  .zones(3, 'east')
  .stacked(3)
  .loadBalancers(2)
  .workers(6)
  .vip('10.0.0.100')
  .build();
const index = indexTopology(design);
const layout = layoutTopology(index);
const rectOf = (id: string) => layout.shapes.get(id)!.rect;

/** Drags a shape by its upper edge, so that its middle moves by this distance. */
function drag(id: string, by: Position): Command | undefined {
  const { x, y, width } = rectOf(id);
  const pointer = { x: x + width / 2 + by.x, y: y + 10 + by.y };
  const spot = shapeDropSpot(index, layout, id, pointer);
  return moveCommand(index, layout, [{ id, spot, corner: { x: x + by.x, y: y + by.y } }]);
}

function applyOrThrow(command: Command | undefined): Topology {
  const result = applyCommand(design, command!);
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

const zonesOf = ({ failureDomains }: Topology): string[] =>
  failureDomains.flatMap(({ kind, name }) => (kind === 'zone' ? [name] : []));

it('leaves a high card on free space after the same distance as a low one', () => {
  const sketch = indexTopology(topology().stacked(3).loadBalancers(2).build());
  const drawn = layoutTopology(sketch);
  const stays = (by: number): boolean[] =>
    ['host-lb2', 'host-m3'].map((id) => {
      const { x, y } = drawn.shapes.get(id)!.rect;
      return snapRowBounds(sketch, drawn, { id, spot: {}, corner: { x, y: y + by } }) === undefined;
    });
  expect(stays(40)).toEqual([false, false]);
  expect(stays(60)).toEqual([true, true]);
});

describe('dragging in a table', () => {
  const column = rectOf('zone-b').x - rectOf('zone-a').x;

  it('puts a zone between two others, or before the first', () => {
    expect(zonesOf(applyOrThrow(drag('zone-c', { x: -column, y: 12 })))).toEqual([
      'zone-a',
      'zone-c',
      'zone-b',
    ]);
    const first = applyOrThrow(drag('zone-c', { x: -2.6 * column, y: -30 }));
    expect(zonesOf(first)).toEqual(['zone-c', 'zone-a', 'zone-b']);
    expect(first.failureDomains.find(({ name }) => name === 'zone-c')?.parent).toBe('east');
  });

  it('changes nothing after a few pixels, and never stores a position', () => {
    for (const id of ['zone-b', 'host-m2', 'vip'])
      expect(drag(id, { x: 9, y: 12 })).toBeUndefined();
    expect(applyOrThrow(drag('host-m2', { x: column, y: 0 })).layout).toEqual({});
  });

  it('moves a host to another zone, and changes the order in its row', () => {
    const { hosts } = applyOrThrow(drag('host-m2', { x: column, y: 30 }));
    expect(hosts.find(({ id }) => id === 'host-m2')?.failureDomain).toBe('zone-c');
    const [first, second] = index.hostsIn.get('zone-a')!.filter(({ name }) => /worker/.test(name));
    const step = rectOf(second!.id).x - rectOf(first!.id).x;
    const order = applyOrThrow(drag(first!.id, { x: step + 5, y: 3 })).hosts.map(({ id }) => id);
    expect(order.indexOf(first!.id)).toBeGreaterThan(order.indexOf(second!.id));
  });

  it('keeps the order of the hosts when one of them changes its zone', () => {
    for (const x of [0.8 * column, 1.2 * column]) {
      const { hosts } = applyOrThrow(drag('host-m2', { x, y: 0 }));
      expect(hosts.map(({ id }) => id)).toEqual([...index.hosts.keys()]);
    }
  });

  it('shows where the other zones go', () => {
    const places = displacedPositions(index, layout, drag('zone-c', { x: -column, y: 0 }));
    expect([...places.keys()]).toEqual(['zone-b']);
  });

  it('drops copies into their slots', () => {
    const point = { x: 9000, y: 9000 };
    const copy = copyCommand(index, [{ id: 'host-m2', spot: {}, corner: point }]);
    expect(applyOrThrow(copy).layout).toEqual({});
  });
});

describe('moving by keyboard in a table', () => {
  const step = (id: string, by: 1 | -1): Command | undefined =>
    keyboardMoveCommand(index, new Set([id]), id, by);

  it('moves a host to the next zone, and a zone past its neighbour', () => {
    const { hosts } = applyOrThrow(step('host-m1', 1));
    expect(hosts.find(({ id }) => id === 'host-m1')?.failureDomain).toBe('zone-b');
    expect(zonesOf(applyOrThrow(step('zone-a', 1)))).toEqual(['zone-b', 'zone-a', 'zone-c']);
  });

  it('does nothing at the end of the row', () => {
    expect(step('host-m1', -1)).toBeUndefined();
    expect(step('zone-c', 1)).toBeUndefined();
  });
});
