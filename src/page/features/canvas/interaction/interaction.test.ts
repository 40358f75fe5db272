import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../../../design/commands/apply.ts';
import type { Command } from '../../../../design/commands/command.ts';
import { currentPlaces } from '../../../../design/commands/current-places.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { layoutTopology, type Layout } from '../../../../design/layout/layout-topology.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { copyCommand } from './copy.ts';
import { movedShapes } from './dragged.ts';
import { dropCommand } from './drop.ts';
import { hintForItem, hintForMove, hintForMoves } from './hint.ts';
import { moveCommand, nudgeCommand } from './move.ts';
import { spotForItem, spotForShape } from './spot.ts';

function scene(document: Topology): { index: TopologyIndex; layout: Layout } {
  const index = indexTopology(document);
  return { index, layout: layoutTopology(index) };
}

function applied(document: Topology, command: Command | undefined): Topology {
  if (command === undefined) throw new Error('no command');
  const result = applyCommand(document, command);
  if (!result.ok) throw new Error(`refused: ${result.reason.text.en}`);
  return result.topology;
}

function middleOf(layout: Layout, id: string): Position {
  const rect = layout.shapes.get(id)?.rect;
  if (rect === undefined) throw new Error(`${id} is not drawn`);
  return { x: rect.x + rect.width / 2, y: rect.y + rect.height / 2 };
}

/** Placed by hand. `table-move.test.ts` has the same design as a table. */
const table = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
const document = { ...table, layout: currentPlaces(table) };
const { index, layout } = scene(document);
const emptyCanvas = { x: -4000, y: -4000 };
const etcd = { make: 'component', kind: 'etcd' } as const;
const worker = { make: 'component', kind: 'worker' } as const;

describe('dropping from the palette', () => {
  it('finds the host, the domain around it, or the empty canvas', () => {
    expect(spotForItem(index, layout, worker, middleOf(layout, 'm1'))).toEqual({
      host: 'host-m1',
      domain: 'zone-a',
    });
    expect(spotForItem(index, layout, { make: 'host' }, middleOf(layout, 'm1'))).toEqual({
      host: undefined,
      domain: 'zone-a',
    });
    expect(spotForItem(index, layout, etcd, emptyCanvas)).toEqual({});
    expect(
      spotForItem(index, layout, { make: 'endpoint', kind: 'vip' }, middleOf(layout, 'm1')),
    ).toEqual({});
  });

  it('creates a new host if the target already has this kind of component', () => {
    expect(spotForItem(index, layout, etcd, middleOf(layout, 'm1'))).toEqual({ domain: 'zone-a' });
  });

  it('puts a free host under the pointer and moves nothing else', () => {
    const point = { x: 900, y: -500 };
    const after = applied(document, dropCommand(index, layout, { make: 'host' }, {}, point));
    const next = scene(after).layout;
    const made = after.hosts.at(-1);
    const rect = made && next.shapes.get(made.id)?.rect;
    expect(rect && point.x - rect.x).toBe(rect && rect.width / 2);
    for (const shape of layout.shapes.values()) {
      expect(next.shapes.get(shape.id)?.rect).toEqual(shape.rect);
    }
  });

  it('says what sharing a host means', () => {
    expect(hintForItem(index, etcd, { host: 'host-lb1', domain: 'zone-a' })).toEqual({
      key: 'addOn',
      kind: 'etcd',
      place: 'lb-1',
    });
    expect(hintForItem(index, etcd, { host: 'host-m1' })).toMatchObject({
      beside: 'stackedMaster',
    });
    expect(hintForItem(index, etcd, {})).toEqual({ key: 'addWithHost', kind: 'etcd' });
    const master = { make: 'component', kind: 'control-plane' } as const;
    expect(hintForItem(index, master, { domain: 'zone-a' })).toMatchObject({
      beside: 'bringsEtcd',
    });
  });
});

describe('dragging shapes', () => {
  const drag = (id: string, to: Position): Command | undefined => {
    const spot = spotForShape(index, layout, id, to);
    return moveCommand(index, layout, [{ id, spot, corner: { x: to.x - 100, y: to.y - 20 } }]);
  };

  it('moves a host into the zone where it is dropped', () => {
    const after = applied(document, drag('host-m1', middleOf(layout, 'zone-b')));
    expect(after.hosts.find(({ id }) => id === 'host-m1')?.failureDomain).toBe('zone-b');
  });

  it('moves a host to the empty canvas and keeps its position', () => {
    const after = applied(document, drag('host-m1', emptyCanvas));
    expect(after.hosts.find(({ id }) => id === 'host-m1')?.failureDomain).toBeUndefined();
    expect(scene(after).layout.shapes.get('host-m1')?.rect).toMatchObject({ x: -4100, y: -4020 });
  });

  it('changes the position in a zone without moving other shapes', () => {
    const { x, y } = middleOf(layout, 'host-m1');
    const after = applied(document, drag('host-m1', { x: x + 10, y: y + 10 }));
    const next = scene(after).layout;
    for (const id of ['host-lb1', 'zone-a']) {
      const { x: left, y: top } = next.shapes.get(id)?.rect ?? { x: NaN, y: NaN };
      expect({ left, top }).toEqual({
        left: layout.shapes.get(id)?.rect.x,
        top: layout.shapes.get(id)?.rect.y,
      });
    }
  });

  it('moves a component to another host or zone, away from its master', () => {
    const other = applied(document, drag('e1', middleOf(layout, 'host-lb2')));
    expect(other.components.find(({ id }) => id === 'e1')?.host).toBe('host-lb2');
    const own = applied(document, drag('e1', emptyCanvas));
    expect(own.hosts).toHaveLength(document.hosts.length + 1);
    expect(drag('e1', middleOf(layout, 'm1'))).toBeUndefined();
  });

  it('never puts a domain into itself', () => {
    expect(spotForShape(index, layout, 'zone-a', middleOf(layout, 'zone-a'))).toEqual({
      host: undefined,
      domain: undefined,
    });
  });

  it('is one step for several shapes', () => {
    const corner = { x: 0, y: 0 };
    const command = moveCommand(index, layout, [
      { id: 'host-m1', spot: { domain: 'zone-c' }, corner },
      { id: 'host-m2', spot: { domain: 'zone-c' }, corner },
    ]);
    const after = applied(document, command);
    expect(command?.type).toBe('batch');
    expect(after.hosts.filter(({ failureDomain }) => failureDomain === 'zone-c')).toHaveLength(3);
  });

  it('says where a shape would go, unless only its position changes', () => {
    expect(hintForMove(index, 'host-m1', { domain: 'zone-b' })).toEqual({
      key: 'moveIn',
      name: 'master-1',
      place: 'zone-b',
    });
    expect(hintForMove(index, 'host-m1', { domain: 'zone-a' })).toBeUndefined();
    expect(hintForMove(index, 'host-m1', {})).toMatchObject({ key: 'moveOut', place: 'zone-a' });
  });

  it('gives a valid design for any drop', () => {
    const ids = [...layout.shapes.keys()];
    const coordinate = fc.integer({ min: -2000, max: 3000 });
    const accepted = fc.property(fc.constantFrom(...ids), coordinate, coordinate, (id, x, y) => {
      const command = drag(id, { x, y });
      return command === undefined || applyCommand(document, command).ok;
    });
    expect(fc.check(accepted)).toMatchObject({ failed: false });
  });
});

describe('nudgeCommand', () => {
  it('moves the selection and keeps its neighbours in failure domain', () => {
    const after = applied(
      document,
      nudgeCommand(index, layout, new Set(['host-m1', 'm1']), { x: 16, y: 0 }),
    );
    const next = scene(after).layout;
    const rect = layout.shapes.get('host-m1')?.rect;
    expect(next.shapes.get('host-m1')?.rect.x).toBe((rect?.x ?? NaN) + 16);
    expect(next.shapes.get('host-lb1')?.rect).toEqual(layout.shapes.get('host-lb1')?.rect);
  });

  it('does not move a host twice if its zone moves too', () => {
    const command = nudgeCommand(index, layout, new Set(['zone-a', 'host-m1']), { x: 16, y: 0 });
    expect(command).toMatchObject({ type: 'set-layout' });
    expect(command?.type === 'set-layout' && command.placements['host-m1']).toBeUndefined();
  });

  it('does nothing for components and links', () => {
    expect(nudgeCommand(index, layout, new Set(['m1', 'lb1-m1']), { x: 1, y: 0 })).toBeUndefined();
  });
});

describe('shapes that are dragged together', () => {
  const corners = (...ids: string[]): Map<string, Position> =>
    new Map(ids.map((id) => [id, layout.shapes.get(id)?.rect ?? emptyCanvas]));

  it('follow the one under the pointer into another zone, in the same arrangement', () => {
    const moved = movedShapes(
      index,
      layout,
      'host-m1',
      corners('host-m1', 'host-lb1', 'host-m2'),
      middleOf(layout, 'zone-c'),
    );
    expect(moved.map(({ spot }) => spot.domain)).toEqual(['zone-c', 'zone-c', 'zone-c']);
    expect(hintForMoves(index, moved)).toEqual({ key: 'moveManyIn', count: 3, place: 'zone-c' });
    const after = applied(document, moveCommand(index, layout, moved));
    expect(after.hosts.filter(({ failureDomain }) => failureDomain === 'zone-c')).toHaveLength(4);
    const next = scene(after).layout;
    const way = (from: Layout): number =>
      (from.shapes.get('host-m1')?.rect.y ?? NaN) - (from.shapes.get('host-lb1')?.rect.y ?? NaN);
    expect(way(next)).toBe(way(layout));
  });

  it('stay where they are when copies are put there', () => {
    const at = middleOf(layout, 'zone-c');
    const moved = movedShapes(index, layout, 'host-m1', corners('host-m1', 'host-lb1'), at);
    const after = applied(document, copyCommand(index, layout, moved));
    expect(after.hosts.slice(0, document.hosts.length)).toEqual(document.hosts);
    const copies = after.hosts.slice(document.hosts.length);
    expect(copies.map(({ failureDomain }) => failureDomain)).toEqual(['zone-c', 'zone-c']);
    const home = movedShapes(index, layout, 'm1', corners('m1'), middleOf(layout, 'm1'));
    expect(copyCommand(index, layout, home)).toBeUndefined();
  });

  it('stay in their own zones if the one under the pointer does', () => {
    const ids = corners('host-m1', 'host-m2');
    const moved = movedShapes(index, layout, 'host-m1', ids, middleOf(layout, 'host-m1'));
    expect(moved.map(({ spot }) => spot.domain)).toEqual(['zone-a', 'zone-b']);
    expect(hintForMoves(index, moved)).toBeUndefined();
  });
});
