import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../../../design/commands/apply.ts';
import type { Command } from '../../../../design/commands/command.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { copyCommand } from './copy.ts';
import { movedShapes } from './dragged.ts';
import { paletteDropHint, hintForMove, hintForMoves } from './hint.ts';
import { moveCommand } from './move.ts';
import { paletteDropSpot, shapeDropSpot } from './spot.ts';

function indexAndLayout(document: Topology): { index: TopologyIndex; layout: Layout } {
  const index = indexTopology(document);
  return { index, layout: layoutTopology(index) };
}

function applyOrThrow(document: Topology, command: Command | undefined): Topology {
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

const document = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
const { index, layout } = indexAndLayout(document);
const emptyCanvas = { x: -4000, y: -4000 };
const etcd = { make: 'component', kind: 'etcd' } as const;
const worker = { make: 'component', kind: 'worker' } as const;

describe('dropping from the palette', () => {
  it('finds the host, the domain around it, or the empty canvas', () => {
    expect(paletteDropSpot(index, layout, worker, middleOf(layout, 'm1'))).toEqual({
      host: 'host-m1',
      domain: 'zone-a',
    });
    expect(paletteDropSpot(index, layout, { make: 'host' }, middleOf(layout, 'm1'))).toEqual({
      host: undefined,
      domain: 'zone-a',
    });
    expect(paletteDropSpot(index, layout, etcd, emptyCanvas)).toEqual({});
    expect(
      paletteDropSpot(index, layout, { make: 'endpoint', kind: 'vip' }, middleOf(layout, 'm1')),
    ).toEqual({});
  });

  it('creates a new host if the target already has this kind of component', () => {
    expect(paletteDropSpot(index, layout, etcd, middleOf(layout, 'm1'))).toEqual({
      domain: 'zone-a',
    });
  });

  it('says what sharing a host means', () => {
    expect(paletteDropHint(index, etcd, { host: 'host-lb1', domain: 'zone-a' })).toEqual({
      key: 'addOn',
      kind: 'etcd',
      place: 'lb-1',
    });
    expect(paletteDropHint(index, etcd, { host: 'host-m1' })).toMatchObject({
      beside: 'stackedMaster',
    });
    expect(paletteDropHint(index, etcd, { domain: 'zone-a' })).toBeUndefined();
  });
});

describe('dragging shapes', () => {
  const drag = (id: string, to: Position): Command | undefined => {
    const spot = shapeDropSpot(index, layout, id, to);
    return moveCommand(index, layout, [{ id, spot, corner: { x: to.x - 100, y: to.y - 20 } }]);
  };

  it('moves a host into the zone where it is dropped', () => {
    const after = applyOrThrow(document, drag('host-m1', middleOf(layout, 'zone-b')));
    expect(after.hosts.find(({ id }) => id === 'host-m1')?.failureDomain).toBe('zone-b');
  });

  it('moves a host to the empty canvas and keeps its position', () => {
    const after = applyOrThrow(document, drag('host-m1', emptyCanvas));
    expect(after.hosts.find(({ id }) => id === 'host-m1')?.failureDomain).toBeUndefined();
    expect(indexAndLayout(after).layout.shapes.get('host-m1')?.rect).toMatchObject({
      x: -4100,
      y: -4020,
    });
  });

  it('moves a component to another host or zone, away from its master', () => {
    const other = applyOrThrow(document, drag('e1', middleOf(layout, 'host-lb2')));
    expect(other.components.find(({ id }) => id === 'e1')?.host).toBe('host-lb2');
    const own = applyOrThrow(document, drag('e1', emptyCanvas));
    expect(own.hosts).toHaveLength(document.hosts.length + 1);
    expect(drag('e1', middleOf(layout, 'm1'))).toBeUndefined();
  });

  it('never puts a domain into itself', () => {
    expect(shapeDropSpot(index, layout, 'zone-a', middleOf(layout, 'zone-a'))).toEqual({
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
    const after = applyOrThrow(document, command);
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

  it('gives a valid design for any drop', async () => {
    const ids = [...layout.shapes.keys()];
    const coordinate = fc.integer({ min: -2000, max: 3000 });
    const accepted = fc.property(fc.constantFrom(...ids), coordinate, coordinate, (id, x, y) => {
      const command = drag(id, { x, y });
      fc.pre(command !== undefined);
      return applyCommand(document, command).ok;
    });
    await expect(fc.assert(accepted)).resolves.toBeUndefined();
  });
});

describe('cards and their slots', () => {
  const rows = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  const slotOf = (id: string): Position => indexAndLayout(rows).layout.shapes.get(id)!.rect;
  const drop = (design: Topology, id: string, corner: Position): Topology => {
    const from = indexAndLayout(design);
    const spot = shapeDropSpot(from.index, from.layout, id, corner);
    return applyOrThrow(design, moveCommand(from.index, from.layout, [{ id, spot, corner }]));
  };
  const away = drop(rows, 'host-m3', { x: 700, y: 500 });

  it('a card stays on free space, and nothing else gets a place', () => {
    expect(away).toEqual({ ...rows, layout: { 'host-m3': { x: 700, y: 500 } } });
  });

  it('a card that returns to its row takes the slot where it is dropped', () => {
    const { x, y } = slotOf('host-m1');
    const back = drop(away, 'host-m3', { x: x - 30, y: y + 20 });
    expect(back.layout).toEqual({});
    expect(indexAndLayout(back).layout.shapes.get('host-m3')?.rect).toEqual(slotOf('host-m1'));
  });

  it('a card that is dragged out of its zone moves no zone, and takes a slot in the next', () => {
    const out = drop(document, 'host-m1', emptyCanvas);
    expect(indexAndLayout(out).layout.shapes.get('zone-c')?.rect.y).toBe(
      layout.shapes.get('zone-c')?.rect.y,
    );
    expect(drop(out, 'host-m1', middleOf(indexAndLayout(out).layout, 'zone-b')).layout).toEqual({});
  });
});

describe('shapes that are dragged together', () => {
  const corners = (...ids: string[]): Map<string, Position> =>
    new Map(ids.map((id) => [id, layout.shapes.get(id)?.rect ?? emptyCanvas]));

  it('follow the one under the pointer into another zone', () => {
    const moved = movedShapes(
      index,
      layout,
      'host-m1',
      corners('host-m1', 'host-lb1', 'host-m2'),
      middleOf(layout, 'zone-c'),
    );
    expect(moved.map(({ spot }) => spot.domain)).toEqual(['zone-c', 'zone-c', 'zone-c']);
    expect(hintForMoves(index, moved)).toEqual({ key: 'moveManyIn', count: 3, place: 'zone-c' });
    const after = applyOrThrow(document, moveCommand(index, layout, moved));
    expect(after.hosts.filter(({ failureDomain }) => failureDomain === 'zone-c')).toHaveLength(4);
  });

  it('stay where they are when copies are put there', () => {
    const at = middleOf(layout, 'zone-c');
    const moved = movedShapes(index, layout, 'host-m1', corners('host-m1', 'host-lb1'), at);
    const after = applyOrThrow(document, copyCommand(index, moved));
    expect(after.hosts.slice(0, document.hosts.length)).toEqual(document.hosts);
    const copies = after.hosts.slice(document.hosts.length);
    expect(copies.map(({ failureDomain }) => failureDomain)).toEqual(['zone-c', 'zone-c']);
    const home = movedShapes(index, layout, 'm1', corners('m1'), middleOf(layout, 'm1'));
    expect(copyCommand(index, home)).toBeUndefined();
  });

  it('stay in their own zones if the one under the pointer does', () => {
    const ids = corners('host-m1', 'host-m2');
    const moved = movedShapes(index, layout, 'host-m1', ids, middleOf(layout, 'host-m1'));
    expect(moved.map(({ spot }) => spot.domain)).toEqual(['zone-a', 'zone-b']);
    expect(hintForMoves(index, moved)).toBeUndefined();
  });
});

it('keeps an etcd member in its zone when it is dragged from its master to the open canvas', () => {
  const { id, host } = index.etcdMembers[0]!;
  const spot = shapeDropSpot(index, layout, id, emptyCanvas);
  const command = moveCommand(index, layout, [{ id, spot, corner: emptyCanvas }]);
  const after = indexTopology(applyOrThrow(document, command));
  const own = after.hosts.get(after.components.get(id)!.host)!;
  expect(own.id).not.toBe(host);
  expect(own.failureDomain).toBe('zone-a');
});
